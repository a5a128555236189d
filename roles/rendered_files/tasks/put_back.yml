---
# For a service that rejects its new files. The old files were saved when the new ones were copied.
- name: "Read the journal of {{ rendered_files_unit }}"
  ansible.builtin.command:
    argv: [journalctl, "--unit={{ rendered_files_unit }}", --lines=5, --output=cat, --quiet, --no-pager]
  register: __rendered_files_said
  changed_when: false
  failed_when: false # restoring the files matters more
  when: rendered_files_problem | length == 0

- name: Find the saved files
  ansible.builtin.find:
    paths: "{{ __rendered_files_kept }}"
    recurse: true
    hidden: true
  register: __rendered_files_old

- name: Read the saved files
  ansible.builtin.slurp:
    src: "{{ __rendered_files_kept }}{{ item }}"
  loop: "{{ __rendered_files_to_put_back }}"
  register: __rendered_files_contents
  no_log: true

- name: Restore the saved files
  pgmahout_place:
    path: "{{ item }}"
    content: "{{ (__rendered_files_contents.results | selectattr('item', 'equalto', item) | first).content }}"
    owner: "{{ __rendered_files_file.owner }}"
    group: "{{ __rendered_files_file.group }}"
    mode: "{{ __rendered_files_file.mode }}"
  loop: "{{ __rendered_files_to_put_back }}"
  no_log: true

- name: "Apply the restored files to {{ rendered_files_unit }}"
  ansible.builtin.systemd:
    name: "{{ rendered_files_unit }}"
    state: "{{ rendered_files_state }}"
  register: __rendered_files_again
  failed_when: false # the run fails anyway, and reports this result

- name: Record the error
  ansible.builtin.set_fact:
    rendered_files_refused: >-
      {{ rendered_files_unit }} on {{ inventory_hostname }} does not take its new files: {{ rendered_files_problem or
      __rendered_files_said.stdout_lines | default([]) | join(' ') }}. {{ 'Its old ones are back' if
      __rendered_files_to_put_back | length > 0 else 'No older ones are kept' }}, and it {{ 'goes on' if
      __rendered_files_again.msg is not defined else 'does not start with them either (' ~ __rendered_files_again.msg ~
      ')' }}. Correct the inventory accordingly, then run again.
