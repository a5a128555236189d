---
- name: Revoke the SSH keys of the cluster's nodes
  block:
    - name: Remove the keys from authorized_keys
      ansible.builtin.lineinfile:
        path: "{{ membership_layout.postgres_home }}/.ssh/authorized_keys"
        regexp: 'command="[^"]*{{ membership_layout.libexec | regex_escape }}/(node|backup answer)" '
        state: absent
      become: true
      become_user: "{{ membership_os_user }}"
      vars:
        ansible_remote_tmp: /tmp # nothing is left in that user's home
      register: __membership_closed
      ignore_unreachable: true

    - name: Check that the host was reachable
      ansible.builtin.assert:
        that:
          - not __membership_closed.unreachable | default(false)
        quiet: true
  rescue:
    - name: Show the remaining manual step
      ansible.builtin.debug:
        msg: >-
          The cluster runs without {{ inventory_hostname }}, but its SSH access could not be revoked on that host.
          Remove the lines with {{ __membership_agent }} from {{ membership_layout.postgres_home }}/.ssh/authorized_keys
          there.
