---
# A host that was written into the inventory, behind the others, joins the cluster:
#   ansible-playbook -i INVENTORY playbooks/add_node.yml -e node=postgres4 [--check --diff]
# The others learn of it when it streams, and the primary last: nobody counts on a confirmation that a failover would
# not ask for, and while the data are copied failovers go on as before.
- name: Facts of the machines, the rendered files and the state of the servers
  ansible.builtin.import_playbook: facts.yml

- name: See whether a node can join
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: See whether it can
      ansible.builtin.import_role:
        name: membership
        tasks_from: joining
      vars:
        membership_node: "{{ node | default('') }}"

- name: Preflight
  ansible.builtin.import_playbook: preflight.yml

- name: System
  ansible.builtin.import_playbook: system.yml

- name: Packages
  ansible.builtin.import_playbook: packages.yml

- name: Firewall
  ansible.builtin.import_playbook: firewall.yml

- name: SSH trust between the nodes
  ansible.builtin.import_playbook: ssh_trust.yml

- name: Passwords
  ansible.builtin.import_playbook: passwords.yml

- name: Our executables, and the cluster's description for the new node
  ansible.builtin.import_playbook: tools.yml
  vars:
    pgmahout_described: ["{{ node }}"]

- name: The members of etcd
  ansible.builtin.import_playbook: etcd.yml

- name: PostgreSQL, which lets the new node in
  ansible.builtin.import_playbook: postgresql_primary.yml

- name: The new standby
  ansible.builtin.import_playbook: standbys.yml

- name: The cluster's description for the standbys
  ansible.builtin.import_playbook: description.yml
  vars:
    pgmahout_described: "{{ groups['postgres'] | difference([cluster_state_primary]) }}"

- name: The cluster's description for the primary
  ansible.builtin.import_playbook: description.yml

- name: Our own services
  ansible.builtin.import_playbook: guard.yml

- name: Pgpool-II
  ansible.builtin.import_playbook: pgpool.yml

- name: HAProxy
  ansible.builtin.import_playbook: haproxy.yml

- name: Backups
  ansible.builtin.import_playbook: backup.yml

- name: Monitoring
  ansible.builtin.import_playbook: monitoring.yml

- name: Restart the primary where a parameter waits for it
  ansible.builtin.import_playbook: restart_waiting.yml

- name: Verify
  ansible.builtin.import_playbook: proof.yml
