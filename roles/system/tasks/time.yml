---
- name: Install chrony
  ansible.builtin.package:
    name: chrony
    state: present
  when: not ansible_check_mode

- name: Run chrony
  ansible.builtin.systemd:
    name: "{{ 'chrony' if ansible_facts['os_family'] == 'Debian' else 'chronyd' }}.service"
    state: started
    enabled: true
  when: not ansible_check_mode

- name: Show what would be installed
  ansible.builtin.debug:
    msg: "Would install and start chrony: no service keeps the clock."
  changed_when: true
  when: ansible_check_mode
