all:
  children:
    db:
      hosts:
        db-1.example.org: {ansible_host: 10.0.0.1, id: 1, rack: a, ansible_ssh_user: old}
        db-2.example.org: {ansible_host: 10.0.0.2, id: 2, rack: b}
        db-3.example.org: {ansible_host: "10.0.0.{{ id }}", id: 3}
    east:
      hosts:
        db-1.example.org:
  vars:
    base: /opt
    home: "{{ base }}/db"
    port_number: 7000
    series: 3.10
    mode: 0640
    tls: yes
    word_false: "false"
    nothing:
    empty: ""
    release: 3.9.1
    names: [b, A, c, a]
    disks: [{name: sdb, size: 20}, {name: sda, size: 10, spare: true}]
    server: {home: /srv, bin: "{{ server.home }}/bin", broken: "{{ nowhere }}"}
    limits: {files: 1024, memory: {soft: 1, hard: 2}}
    peer: "{{ ansible_host }}:{{ port_number + id }}"
    dangling: "{{ nowhere }}/x"
    literal: !unsafe "{{ base }}"
    literals: [!unsafe "{{ base }}", "{{ base }}"]
