---
# Applies users, databases, extensions, parameters and access rules to a running cluster:
#   ansible-playbook -i INVENTORY playbooks/apply.yml [-e pgmahout_restart_primary=true] [--check --diff]
# "pgmahout apply" runs this. It refuses other changes, which need site.yml.
- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Connected clients
  ansible.builtin.import_playbook: parts/clients.yml

- name: Check that the change is small
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Compare the inventory with the running cluster
      ansible.builtin.import_role:
        name: cluster_state
        tasks_from: small
      vars:
        cluster_state_cluster: "{{ cluster_facts_result.msg.cluster }}"

- name: Packages
  ansible.builtin.import_playbook: parts/packages.yml
  when: cluster_facts_further_packages | difference(cluster_state_probe.packages | list) | length > 0

# It admits the networks of the access rules.
- name: Firewall
  ansible.builtin.import_playbook: parts/firewall.yml

- name: Passwords
  ansible.builtin.import_playbook: parts/passwords.yml

- name: Cluster description
  ansible.builtin.import_playbook: parts/description.yml

- name: PostgreSQL
  ansible.builtin.import_playbook: parts/postgresql_primary.yml

- name: Pgpool-II
  ansible.builtin.import_playbook: parts/pgpool.yml

- name: PgBouncer
  ansible.builtin.import_playbook: parts/pgbouncer.yml

- name: HAProxy
  ansible.builtin.import_playbook: parts/haproxy.yml

- name: Make the files last
  ansible.builtin.import_playbook: parts/flush.yml
