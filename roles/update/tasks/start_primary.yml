---
# A paused Patroni starts no primary by itself.
- name: Wait until PostgreSQL accepts writes
  ansible.builtin.shell:
    cmd: |
      {{ __update_is_in_recovery | map('quote') | join(' ') }} ||
      {{ (update_layout.libexec ~ '/guard') | quote ~ ' restart' if __update_is_run_by_manager | bool else 'false' }}
    chdir: /
  become: true
  become_user: "{{ update_os_user }}"
  register: __update_started
  changed_when: false
  until: __update_started.stdout | default('') == 'f'
  retries: "{{ update_reboot_seconds }}"
  delay: 1
