---
- name: "Copy the files of stage {{ rendered_files_stage }}"
  pgmahout_stage:
    stage: "{{ rendered_files_stage }}"
    manifest: "{{ rendered_files_manifest }}"
    known: "{{ rendered_files_known }}"
    read: "{{ rendered_files_read }}"
    kept: "{{ __rendered_files_kept }}"
    secure_logging: "{{ rendered_files_secure_logging }}"
  register: __rendered_files_copied

- name: Keep the automatic repairs away while the services take their new files
  ansible.builtin.import_tasks: at_work.yml
  when: __rendered_files_copied.news | length > 0

- name: "Notify the services of their new files of stage {{ rendered_files_stage }}"
  ansible.builtin.debug:
    msg: "{{ item.path }} {{ item.why }}"
  loop: "{{ __rendered_files_copied.news }}"
  loop_control:
    label: "{{ item.topic }}"
  changed_when: true
  notify: "{{ item.topic }}"
