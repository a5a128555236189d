---
- name: "Look for the directories of stage {{ rendered_files_stage }}"
  ansible.builtin.command:
    argv: "{{ ['sh', '-c', __rendered_files_prints_missing, 'sh'] + __rendered_files_directories }}"
  register: __rendered_files_missing
  changed_when: false
  check_mode: false
  when: __rendered_files_differing | length > 0

- name: "Create the directories of stage {{ rendered_files_stage }}"
  pgmahout_place:
    path: "{{ item }}"
    owner: "{{ __rendered_files_first.owner }}"
    group: "{{ __rendered_files_first.group }}"
    mode: "{{ '0700' if item is search('/[.]ssh$') else '0755' }}"
  vars:
    __rendered_files_first: >-
      {{ __rendered_files_wanted | selectattr('destination', 'match', item ~ '/[^/]+$') | first }}
  loop: "{{ __rendered_files_missing.stdout_lines | default([]) }}"

# The loops run over paths, because -v prints each item in full and a file's content may hold keys.
- name: "Copy the files of stage {{ rendered_files_stage }}"
  pgmahout_place: &rendered_files_copy
    path: "{{ item }}"
    content: "{{ __rendered_files_file.content | string | b64encode }}"
    owner: "{{ __rendered_files_file.owner }}"
    group: "{{ __rendered_files_file.group }}"
    mode: "{{ __rendered_files_file.mode }}"
    validate: "{{ __rendered_files_file.validate | default(omit, true) }}"
    hidden: "{{ __rendered_files_file.hidden | default('') }}"
    keep: "{{ __rendered_files_kept if __rendered_files_is_in_use | bool else omit }}"
  loop: "{{ __rendered_files_to_copy | rejectattr('secret') | map(attribute='destination') | list }}"
  notify: "{{ __rendered_files_file.on_change }}"

- name: "Copy the secret files of stage {{ rendered_files_stage }}"
  pgmahout_place: *rendered_files_copy
  loop: "{{ __rendered_files_to_copy | selectattr('secret') | map(attribute='destination') | list }}"
  no_log: "{{ rendered_files_secure_logging }}"
  notify: "{{ __rendered_files_file.on_change }}"

- name: "Notify services that have not read their current files of stage {{ rendered_files_stage }}"
  ansible.builtin.debug:
    msg: "{{ item }} is newer than the last {{ __rendered_files_file.on_change | replace('_', ' of ') }}"
  loop: "{{ __rendered_files_unread | map(attribute='destination') | list }}"
  changed_when: true
  notify: "{{ __rendered_files_file.on_change }}"
