---
- name: Create the key
  ansible.builtin.command:
    argv: [ssh-keygen, -q, -ted25519, -N, "", "-Cpgmahout@{{ inventory_hostname }}", "-f{{ __backup_host_key }}"]
    creates: "{{ __backup_host_key }}"

- name: Give the key to the backup user
  ansible.builtin.file:
    path: "{{ __backup_host_key }}"
    owner: "{{ __backup_host_user }}"
    mode: "0400"

- name: Read the public key
  ansible.builtin.slurp:
    src: "{{ __backup_host_key }}.pub"
  register: __backup_host_public

- name: Read the nodes' public keys
  ansible.builtin.command:
    argv: [runuser, -u, postgres, --, ssh-keygen, -y, -f, "{{ backup_host_node_home }}/.ssh/id_ed25519_pgmahout"]
    chdir: /
  delegate_to: "{{ item }}"
  loop: "{{ __backup_host_nodes }}"
  register: __backup_host_node_keys
  changed_when: false
  check_mode: false
  failed_when: __backup_host_node_keys.rc != 0 and not ansible_check_mode

- name: Authorise the nodes' keys for backups only
  ansible.builtin.blockinfile:
    path: "{{ __backup_host_home }}/.ssh/authorized_keys"
    marker: "# {mark} the nodes of {{ backup_host_cluster.name }}"
    block: "{{ __backup_host_authorized | join('\n') }}"
    create: true
    mode: "0644"
  vars:
    ansible_remote_tmp: /tmp # Ansible warns when it makes one in a fresh home

- name: Find this host's source address towards the nodes
  ansible.builtin.command:
    argv: [ip, -json, route, get, "{{ backup_host_cluster.nodes[0].address }}"]
  register: __backup_host_route
  changed_when: false
  check_mode: false

- name: Pass the host's address and keys to the nodes
  ansible.builtin.set_fact:
    backup_host_trust:
      address: "{{ (__backup_host_route.stdout | from_json)[0].prefsrc }}"
      key: "{{ (__backup_host_public.content | b64decode).split()[:2] | join(' ') }}"
      known_hosts: "{{ __backup_host_known }}"
