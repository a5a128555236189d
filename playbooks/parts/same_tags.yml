---
# Only site.yml takes a newly tagged standby out of the commits before the nodes get a description with its tag.
- name: Check that no tag comes with this change
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Refuse a new tag on a standby that acknowledges commits
      ansible.builtin.assert:
        that:
          - not cluster_state_seen.narrows
        fail_msg: >-
          Nothing was changed. The inventory also tags a synchronous standby. Take that tag out for this run,
          and apply it with site.yml afterwards.
        quiet: true
