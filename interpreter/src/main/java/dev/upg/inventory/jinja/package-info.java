/**
 * Jinja templates in Ansible's variables. {@link dev.upg.inventory.jinja.Jinja} is the entry.
 *
 * <p>The grammar is {@code JinjaParser.g4}. A template has the value that ansible-core 2.20 gives it, or is refused. The exception is one
 * that yields nothing: its value is the empty string, as before 2.19.
 */
package dev.upg.inventory.jinja;
