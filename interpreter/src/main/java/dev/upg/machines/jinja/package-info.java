/**
 * Jinja templates in Ansible's variables. {@link dev.upg.machines.jinja.Jinja} is the entry.
 *
 * <p>Jinjava parses them. Its evaluator isn't used, because it gives other values than Ansible without an error: an undefined name is
 * empty, and operators and filters convert as Java's expression language does. Here a template has the value that ansible-core 2.20
 * gives it, or is refused.
 */
package dev.upg.machines.jinja;
