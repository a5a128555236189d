---
# Builds a cluster on bare hosts, or brings a running cluster in line with the inventory:
#   ansible-playbook -i inventories/lab site.yml [--check --diff] [--tags STAGE]
# Stages (tags): preflight, system, packages, firewall, ssh, tools, etcd, postgresql, standbys, guard, pgpool,
# pgbouncer, haproxy, backup, monitoring, verify, follow.
# Once a node holds data, the primary is found by asking the servers, never taken from the inventory.
- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: playbooks/parts/facts.yml

- name: Connected clients
  ansible.builtin.import_playbook: playbooks/parts/clients.yml

- name: Preflight
  ansible.builtin.import_playbook: playbooks/parts/preflight.yml

- name: System
  ansible.builtin.import_playbook: playbooks/parts/system.yml

- name: Packages
  ansible.builtin.import_playbook: playbooks/parts/packages.yml

- name: Firewall
  ansible.builtin.import_playbook: playbooks/parts/firewall.yml

- name: SSH trust between the nodes
  ansible.builtin.import_playbook: playbooks/parts/ssh_trust.yml

- name: Passwords
  ansible.builtin.import_playbook: playbooks/parts/passwords.yml

- name: Commits without newly tagged standbys
  ansible.builtin.import_playbook: playbooks/parts/confirmers.yml

- name: The pgmahout package and the cluster description
  ansible.builtin.import_playbook: playbooks/parts/tools.yml

- name: The etcd cluster
  ansible.builtin.import_playbook: playbooks/parts/etcd.yml

- name: PostgreSQL and its primary
  ansible.builtin.import_playbook: playbooks/parts/postgresql_primary.yml

- name: Standbys
  ansible.builtin.import_playbook: playbooks/parts/standbys.yml

- name: The pgmahout services
  ansible.builtin.import_playbook: playbooks/parts/guard.yml

- name: Pgpool-II
  ansible.builtin.import_playbook: playbooks/parts/pgpool.yml

- name: The pgmahout services, on a cluster with an adopted server
  ansible.builtin.import_playbook: playbooks/parts/guard.yml
  vars:
    pgmahout_pgpool_runs: true
  when: cluster_state_adopted | default('') | length > 0

# Before HAProxy, which reports a node without its PgBouncer as closed.
- name: PgBouncer
  ansible.builtin.import_playbook: playbooks/parts/pgbouncer.yml

- name: HAProxy
  ansible.builtin.import_playbook: playbooks/parts/haproxy.yml

- name: Backups
  ansible.builtin.import_playbook: playbooks/parts/backup.yml

- name: Monitoring
  ansible.builtin.import_playbook: playbooks/parts/monitoring.yml

- name: Firewall, without the former ports
  ansible.builtin.import_playbook: playbooks/parts/firewall.yml
  vars:
    pgmahout_servers_changed: true

- name: Make the files last
  ansible.builtin.import_playbook: playbooks/parts/flush.yml

- name: Verify
  ansible.builtin.import_playbook: playbooks/parts/proof.yml

- name: A new second site, or a new node of one
  ansible.builtin.import_playbook: playbooks/parts/follow.yml

- name: Prometheus on separate hosts
  ansible.builtin.import_playbook: playbooks/parts/watchers.yml
