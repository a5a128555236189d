---
- name: List the parameters of the new configuration
  ansible.builtin.set_fact:
    adoption_parameters: >-
      {{ (__adoption_files | selectattr('destination', 'search', '/postgresql[.]conf$') | first).content | string
      | regex_findall('(?m)^([A-Za-z0-9_.]+) =') | map('lower') | list }}
  when: __adoption_is_here | bool

- name: Ask whether the server may be restarted now
  ansible.builtin.pause:
    prompt: >-
      Everything is ready. PostgreSQL on {{ adoption_host }} has to restart once, which ends its sessions and takes some
      seconds.{{ __adoption_forgotten }}{{ __adoption_of_standbys }} Type yes to do it now
  register: __adoption_word
  when:
    - not adoption_restart
    - not ansible_check_mode

- name: Stop because the restart was not confirmed
  ansible.builtin.fail:
    msg: >-
      No client of PostgreSQL on {{ adoption_host }} has been disturbed, and {{ 'its standbys follow it' if not
      adoption_restarts_first | default(false) else 'nothing is copied yet' }}. One restart remains, which ends its
      sessions and takes some seconds.{{ __adoption_forgotten }}{{ __adoption_of_standbys }} When that is acceptable,
      run again with -e pgmahout_adopt_restart=true.
  run_once: true
  when:
    - not adoption_restart
    - not ansible_check_mode
    - __adoption_word.user_input | default('') | trim | lower != 'yes'

# Standbys first: a standby stops following a primary that allows more connections than it does.
- name: Adopt the existing standbys
  ansible.builtin.include_tasks: standby.yml
  when:
    - not ansible_check_mode
    - inventory_hostname in adoption_standbys

- name: Restart the primary with the cluster's files
  ansible.builtin.include_tasks: restart.yml
  when:
    - not ansible_check_mode
    - __adoption_is_here | bool

- name: Mark the server as adopted
  ansible.builtin.set_fact:
    adoption_is_done: true
