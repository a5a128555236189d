---
# Adds a host to the cluster. First append it to the inventory, after the other nodes:
#   ansible-playbook -i INVENTORY playbooks/add_node.yml -e node=postgres4 [--check --diff]
# The other nodes get the new cluster description once the new node streams, and the primary gets it last. So no commit
# relies on a standby that a failover would not ask, and failovers keep working while the data is copied.
- name: The node's VM
  ansible.builtin.import_playbook: parts/machines.yml
  vars:
    __machines_words: [--node, "{{ node | default('') }}"]

- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Connected clients
  ansible.builtin.import_playbook: parts/clients.yml

- name: Check the tags
  ansible.builtin.import_playbook: parts/same_tags.yml

- name: Check that the node can join
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check the cluster and the new node
      ansible.builtin.import_role:
        name: membership
        tasks_from: joining
      vars:
        membership_node: "{{ node | default('') }}"

- name: Preflight
  ansible.builtin.import_playbook: parts/preflight.yml

- name: System
  ansible.builtin.import_playbook: parts/system.yml

- name: Packages
  ansible.builtin.import_playbook: parts/packages.yml

- name: Firewall
  ansible.builtin.import_playbook: parts/firewall.yml

- name: SSH trust between the nodes
  ansible.builtin.import_playbook: parts/ssh_trust.yml

- name: Passwords
  ansible.builtin.import_playbook: parts/passwords.yml

- name: The pgmahout package, and the cluster description for the new node
  ansible.builtin.import_playbook: parts/tools.yml
  vars:
    pgmahout_described: ["{{ node }}"]

- name: The etcd cluster
  ansible.builtin.import_playbook: parts/etcd.yml

- name: PostgreSQL, with access rules for the new node
  ansible.builtin.import_playbook: parts/postgresql_primary.yml

- name: The new standby
  ansible.builtin.import_playbook: parts/standbys.yml

- name: Cluster description for the standbys
  ansible.builtin.import_playbook: parts/description.yml
  vars:
    pgmahout_described: "{{ groups['postgres'] | difference([cluster_state_primary]) }}"

- name: Cluster description for the primary
  ansible.builtin.import_playbook: parts/description.yml

- name: The pgmahout services
  ansible.builtin.import_playbook: parts/guard.yml

- name: Pgpool-II
  ansible.builtin.import_playbook: parts/pgpool.yml

- name: PgBouncer
  ansible.builtin.import_playbook: parts/pgbouncer.yml

- name: HAProxy
  ansible.builtin.import_playbook: parts/haproxy.yml

- name: Backups
  ansible.builtin.import_playbook: parts/backup.yml

- name: Monitoring
  ansible.builtin.import_playbook: parts/monitoring.yml

- name: Restart the primary if a parameter needs it
  ansible.builtin.import_playbook: parts/restart_waiting.yml

- name: Make the files last
  ansible.builtin.import_playbook: parts/flush.yml

- name: Verify
  ansible.builtin.import_playbook: parts/proof.yml
