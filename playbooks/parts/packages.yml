---
- name: Packages
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [packages]
  roles:
    - role: packages
      vars:
        packages_postgresql_version: "{{ cluster_facts_postgresql_version }}"
        packages_pgpool_version: "{{ cluster_facts_pgpool_version }}"
        packages_stack: "{{ cluster_facts_stack | default('pgpool') }}"
        packages_repository: "{{ cluster_facts_result.msg.cluster.repository }}"
        packages_further: "{{ cluster_facts_further_packages }}"
        packages_installed: "{{ cluster_state_probe.packages }}"
  post_tasks:
    # A package may have changed them, as Debian's Pgpool-II does with the mode of pool_passwd.
    - name: Forget the probed states of the files # noqa: no-handler
      ansible.builtin.set_fact:
        cluster_state_files_known: {}
      when: packages_installation.changed | default(false)
