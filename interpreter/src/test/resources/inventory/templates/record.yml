# Writes ansible.json: the value of each case that Ansible can evaluate. With ansible-core 2.20:
#   DEPLOY_USER=deploy ansible-playbook -i hosts.yml record.yml
- hosts: east
  gather_facts: false
  tasks:
    - debug:
        msg: "{{ query('vars', item) | to_json }}"
      register: cases
      loop: "{{ query('varnames', '^case_') }}"
      ignore_errors: true
    - copy:
        content: "{{ dict(passed | map(attribute='item') | zip(passed | map(attribute='msg') | map('from_json') | map('first'))) | to_nice_json(indent=1) }}\n"
        dest: "{{ playbook_dir }}/ansible.json"
      vars:
        passed: "{{ cases.results | reject('failed') }}"
      delegate_to: localhost
