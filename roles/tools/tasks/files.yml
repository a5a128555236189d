---
- name: Copy the files that all other roles need
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: node
    rendered_files_known: "{{ tools_files_known }}"
    rendered_files_manifest: "{{ tools_manifest }}"
    rendered_files_read: "{{ {'restart_guard': __tools_started | float} if __tools_all_run | bool else {} }}"
    rendered_files_secure_logging: "{{ tools_secure_logging }}"

- name: Reload systemd and restart the pgmahout services if needed
  ansible.builtin.meta: flush_handlers
