/**
 * Jinja templates in Ansible's variables. {@link dev.upg.machines.jinja.Jinja} is the entry.
 *
 * <p>Jinjava parses them. Its evaluator isn't used, because it gives other values than Ansible without an error: {@code undefined ~ '/x'} is
 * {@code /x}, {@code 2 * 1024 ** 2} is 4194304, and the string {@code 'false'} is false. Here a template has the value that ansible-core 2.20
 * gives it, or is refused.
 */
package dev.upg.machines.jinja;
