---
- name: See which parameters the server is to get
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

- name: Wait for another time
  ansible.builtin.fail:
    msg: >-
      Nobody who uses PostgreSQL on {{ adoption_host }} has been disturbed, and {{ 'its copies follow it'
      if not adoption_restarts_first | default(false) else 'nothing is copied yet' }}. What is left is its one restart,
      which ends its sessions and takes some seconds.{{ __adoption_forgotten }}{{ __adoption_of_standbys }} When it may
      be, run again with -e pgmahout_adopt_restart=true.
  run_once: true
  when:
    - not adoption_restart
    - not ansible_check_mode
    - __adoption_word.user_input | default('') | trim | lower != 'yes'

# First: a standby stops following a primary that allows more connections than itself.
- name: Take the standbys over that were made by hand
  ansible.builtin.include_tasks: standby.yml
  when:
    - not ansible_check_mode
    - inventory_hostname in adoption_standbys

- name: Restart it with the cluster's files
  ansible.builtin.include_tasks: restart.yml
  when:
    - not ansible_check_mode
    - __adoption_is_here | bool

- name: Say that it is the cluster's now
  ansible.builtin.set_fact:
    adoption_is_done: true
