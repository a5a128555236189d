---
- name: Take away the keys of the cluster's nodes
  block:
    - name: Take them away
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

    - name: Check that they are gone
      ansible.builtin.assert:
        that:
          - not __membership_closed.unreachable | default(false)
        quiet: true
  rescue:
    - name: Say what is left to do
      ansible.builtin.debug:
        msg: >-
          The cluster goes on without {{ inventory_hostname }}, which could not be asked to forget it. Remove the lines
          with {{ __membership_agent }} from {{ membership_layout.postgres_home }}/.ssh/authorized_keys
          there.
