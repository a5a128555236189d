---
- name: Create the key
  ansible.builtin.command:
    argv: [ssh-keygen, -q, -ted25519, -N, "", "-Cpgmahout@{{ inventory_hostname }}", "-f{{ __backup_host_key }}"]
    creates: "{{ __backup_host_key }}"

- name: Give it to the user
  ansible.builtin.file:
    path: "{{ __backup_host_key }}"
    owner: "{{ __backup_host_user }}"
    mode: "0400"

- name: Read its public half
  ansible.builtin.slurp:
    src: "{{ __backup_host_key }}.pub"
  register: __backup_host_public

- name: Read those of the nodes
  ansible.builtin.command:
    argv: [runuser, -u, postgres, --, ssh-keygen, -y, -f, "{{ backup_host_node_home }}/.ssh/id_ed25519_pgmahout"]
    chdir: /
  delegate_to: "{{ item }}"
  loop: "{{ __backup_host_nodes }}"
  register: __backup_host_node_keys
  changed_when: false
  check_mode: false
  failed_when: __backup_host_node_keys.rc != 0 and not ansible_check_mode

- name: Let the nodes in, for backups only
  ansible.builtin.blockinfile:
    path: "{{ __backup_host_home }}/.ssh/authorized_keys"
    marker: "# {mark} the nodes of {{ backup_host_cluster.name }}"
    block: "{{ __backup_host_authorized | join('\n') }}"
    create: true
    mode: "0644"

- name: Ask from which address it reaches the nodes
  ansible.builtin.command:
    argv: [ip, -json, route, get, "{{ backup_host_cluster.nodes[0].address }}"]
  register: __backup_host_route
  changed_when: false
  check_mode: false

- name: Tell the nodes
  ansible.builtin.set_fact:
    backup_host_trust:
      address: "{{ (__backup_host_route.stdout | from_json)[0].prefsrc }}"
      key: "{{ (__backup_host_public.content | b64decode).split()[:2] | join(' ') }}"
      known_hosts: "{{ __backup_host_known }}"
