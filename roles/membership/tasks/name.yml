---
- name: Check that the node is named
  ansible.builtin.assert:
    that:
      - membership_node | length > 0
    fail_msg: Nothing was changed. Say which node with -e node=NAME.
    quiet: true

- name: Check the confirmation
  ansible.builtin.assert:
    that:
      - membership_confirm == membership_node
    fail_msg: >-
      Nothing was changed. This removes {{ membership_node }} from the cluster: type its name when asked, or give it
      with -e confirm={{ membership_node }}.
    quiet: true

- name: Check that the inventory is ready for this step
  ansible.builtin.assert:
    that:
      - (membership_node in groups['postgres']) != membership_leaves
    fail_msg: >-
      Nothing was changed. {{ membership_node ~ ' is in the group postgres of the inventory: '
      ~ ('remove it from there first, then run this again.' if membership_gone
      else 'stop it with playbooks/retire_node.yml, remove it from there, then run this again.')
      if membership_leaves else 'The group postgres of the inventory has no host ' ~ membership_node ~ '.' }}
    quiet: true
