---
- name: Read the record of our rules
  ansible.builtin.command:
    argv: [sh, -c, 'test ! -e "$0" || cat "$0"', "{{ __firewall_record }}"]
  register: __firewall_recorded
  changed_when: false
  check_mode: false

- name: Look for the user's own rules that equal ours
  ansible.builtin.command:
    argv: "{{ ['sh', '-s', '--'] + __firewall_wanted + __firewall_former }}"
    stdin: "{{ lookup('ansible.builtin.file', 'their_rules') }}"
  register: __firewall_found
  changed_when: false
  check_mode: false
  when: __firewall_backend == 'ufw'

- name: Change the firewall
  ansible.builtin.include_tasks: "{{ __firewall_backend }}.yml"

- name: Record our rules
  when: __firewall_former != __firewall_rules or not __firewall_is_marked
  block:
    - name: Create the directory of the record
      ansible.builtin.file:
        path: "{{ __firewall_record | dirname }}"
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Write the record
      ansible.builtin.copy:
        dest: "{{ __firewall_record }}"
        content: |
          {{ __firewall_mark }}
          {% for rule in __firewall_rules %}
          {{ rule }}
          {% endfor %}
        owner: root
        group: root
        mode: "0644"

- name: Note whether former ports are still open
  ansible.builtin.set_fact:
    firewall_has_former: "{{ __firewall_rules != __firewall_needed }}"
