---
# Bare hosts become a running cluster, and a running cluster is brought to what the inventory says:
#   ansible-playbook -i inventories/lab site.yml [--check --diff] [--tags STAGE]
# Stages (tags): preflight, system, packages, firewall, ssh, tools, etcd, postgresql, standbys, guard, pgpool,
# haproxy, backup, monitoring, verify.
# Who is primary is asked of the servers, never taken from the inventory, once a node holds data.
- name: Facts of the machines, the rendered files and the state of the servers
  ansible.builtin.import_playbook: playbooks/facts.yml

- name: Preflight
  ansible.builtin.import_playbook: playbooks/preflight.yml

- name: System
  ansible.builtin.import_playbook: playbooks/system.yml

- name: Packages
  ansible.builtin.import_playbook: playbooks/packages.yml

- name: Firewall
  ansible.builtin.import_playbook: playbooks/firewall.yml

- name: SSH trust between the nodes
  ansible.builtin.import_playbook: playbooks/ssh_trust.yml

- name: Passwords
  ansible.builtin.import_playbook: playbooks/passwords.yml

- name: Our executables and the cluster's description
  ansible.builtin.import_playbook: playbooks/tools.yml

- name: The members of etcd
  ansible.builtin.import_playbook: playbooks/etcd.yml

- name: PostgreSQL and its primary
  ansible.builtin.import_playbook: playbooks/postgresql_primary.yml

- name: Standbys
  ansible.builtin.import_playbook: playbooks/standbys.yml

- name: Our own services
  ansible.builtin.import_playbook: playbooks/guard.yml

- name: Pgpool-II
  ansible.builtin.import_playbook: playbooks/pgpool.yml

- name: Our own services, where clients use a server that was taken over
  ansible.builtin.import_playbook: playbooks/guard.yml
  vars:
    pgmahout_pgpool_runs: true
  when: cluster_state_adopted | default('') | length > 0

- name: HAProxy
  ansible.builtin.import_playbook: playbooks/haproxy.yml

- name: Backups
  ansible.builtin.import_playbook: playbooks/backup.yml

- name: Monitoring
  ansible.builtin.import_playbook: playbooks/monitoring.yml

- name: Verify
  ansible.builtin.import_playbook: playbooks/proof.yml

- name: Prometheus on hosts of its own
  ansible.builtin.import_playbook: playbooks/watchers.yml
