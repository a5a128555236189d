---
# A new site is built and verified as any cluster, but read-only for applications. Then its empty data are replaced.
- name: Follow the other site
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: false
  tags: [follow]
  tasks:
    - name: Make new nodes follow the other site
      when:
        - cluster_facts_result.msg.cluster.other_site is defined
        - not ansible_check_mode
        - inventory_hostname == ansible_play_hosts | first
      block:
        - name: Run pgmahout site follow
          ansible.builtin.command:
            argv: >-
              {{ [cluster_facts_binary, 'site', 'follow', '--if-new', '--yes', '--json', '--facts', '-']
              + (['--allow-other-sorting'] if allow_other_sorting | default(false) | bool else [])
              + (['--inventory'] | product(ansible_inventory_sources) | flatten) }}
            stdin: "{{ cluster_facts_machines | to_json }}"
          register: __follow_result
          changed_when: __follow_result.rc == 0 and not (__follow_result.stdout | from_json).nothing_to_do
          failed_when: false # the next task fails, and shows the reason
          no_log: true # the settings among the facts hold secrets
          delegate_to: localhost

        - name: Check that they follow
          ansible.builtin.assert:
            that: __follow_result.rc == 0
            fail_msg: >-
              {{ (__follow_result.stdout | default('{}', true) | from_json).error
              | default(__follow_result.stderr, true) }}
              Run pgmahout site follow to see all checks, and to go on.
            quiet: true

    - name: End the wait of a new site
      when:
        - cluster_facts_result.msg.cluster.other_site is defined
        - not ansible_check_mode
        - not cluster_state_exists or '/var/lib/pgmahout/new_site' in cluster_state_probe.files
      block:
        - name: Let the applications write, because no other site leads
          ansible.builtin.include_role:
            name: postgresql
            tasks_from: read_only
            apply:
              tags: [follow]
          vars:
            postgresql_cluster: "{{ cluster_facts_result.msg.cluster }}"
            postgresql_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
          when:
            - inventory_hostname == cluster_state_primary
            - not cluster_state_follows
            - not hostvars[ansible_play_hosts | first].__follow_result.changed

        - name: Remove the note of a new site
          ansible.builtin.file:
            path: /var/lib/pgmahout/new_site
            state: absent
          become: true
