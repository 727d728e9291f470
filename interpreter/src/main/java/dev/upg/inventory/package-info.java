/**
 * Ansible's inventory formats, read as they are. {@link dev.upg.inventory.InventoryReader} is the entry.
 *
 * <p>Which value of a variable counts, from the weakest to the strongest; a later place replaces the whole value, or merges maps with
 * {@code hash_behaviour} (Ansible,
 * "Using variables", "Understanding variable precedence", rows 3 to 10):
 * <ol>
 * <li>the inventory file's variables of the group {@code all}</li>
 * <li>the inventory file's variables of the other groups: parents before children by depth (the longest way from
 * {@code all}), groups of one depth by {@code ansible_group_priority} (1 if not said, the larger one stronger), then by
 * name</li>
 * <li>{@code group_vars/all}: stronger than what the inventory file says for any group</li>
 * <li>{@code group_vars/GROUP}, in the order of 2</li>
 * <li>the inventory file's variables of the host</li>
 * <li>{@code host_vars/HOST}</li>
 * </ol>
 * {@code group_vars} and {@code host_vars} lie beside the inventory file, or in the inventory folder, and beside the playbook:
 * in 3, 4 and 6 all of the inventory's come first, then, stronger, all of the playbook's. For a name the first
 * of {@code NAME}, {@code NAME.yml}, {@code NAME.yaml}, {@code NAME.json} is read; if it is a folder, all files in it in
 * name order, a later one stronger. {@code ansible_group_priority} counts in the inventory only, as in Ansible.
 * {@code ansible.cfg} and the environment are weaker than all of these.
 *
 * <p>Several files or folders make one inventory; a host or group in two of them is one. In each of the six steps a later
 * one is stronger, in step 4 whatever the groups: {@code group_vars} of the first, then of the second (ansible-core 2.20,
 * lib/ansible/vars/manager.py, {@code _plugins_inventory}).
 *
 * <p>The nodes of a group stand in the order of Ansible's {@code groups.NAME}: its own, those of its children, then of
 * theirs. Below several children Ansible goes by addresses in memory; here it is the order of the children.
 *
 * <p>A relative {@code ansible_ssh_private_key_file} counts from the working directory, as in Ansible. {@code ansible_ssh_args},
 * {@code ansible_ssh_common_args} and {@code ansible_ssh_extra_args} are settings of the connection, over both transports.
 *
 * <p>Differences from Ansible, all on purpose:
 * <ul>
 * <li>A host {@code localhost} of which nothing else is said ({@code ansible_host}, {@code ansible_port},
 * {@code ansible_user}, {@code ansible_connection}) is this machine, without SSH; in Ansible only when the inventory
 * doesn't list it. {@code 127.0.0.1} is reached by SSH unless {@code ansible_connection=local}.</li>
 * <li>No facts are gathered, and templates have only a part of Jinja and of Ansible's filters and lookups.
 * A value that can't be used is an error only where a playbook, or the connection to a node, wants it.</li>
 * <li>What Ansible Vault has encrypted is opened with Ansible's passwords, and only for secrets: a file that stays closed keeps
 * nobody from the variables in other files. Hosts and how they are reached can't be encrypted.</li>
 * <li>What Ansible passes over with a warning although hosts get lost by it (unknown keys in a group, doubled groups in
 * YAML) is an error.</li>
 * </ul>
 */
package dev.upg.inventory;
