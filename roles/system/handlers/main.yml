---
# Restarting logind keeps the sessions; minimal installations have none to restart.
- name: Reload logind
  ansible.builtin.systemd:
    name: systemd-logind.service
    state: restarted
  when: system_units['systemd-logind.service'].active | default('') == 'active'

# Directories that do not exist yet get their type when they are created.
- name: Give the directories their SELinux type
  ansible.builtin.command:
    argv: [restorecon, -R, -v, "{{ item }}"]
  register: __system_restored
  changed_when: __system_restored.stdout | length > 0
  failed_when: __system_restored.rc != 0 and 'No such file' not in __system_restored.stderr
  loop: "{{ [system_data_directory, system_archive_directory, system_wal_directory] | select | list }}"

- name: Load the network's parameters
  ansible.builtin.command:
    argv: [sysctl, --load, "{{ system_layout.network_conf }}"]
  changed_when: true
  listen: load_network
