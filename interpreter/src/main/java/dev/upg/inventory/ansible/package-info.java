/** Finds and reads {@code ansible.cfg} and the {@code ANSIBLE_…} environment variables. */
package dev.upg.inventory.ansible;
