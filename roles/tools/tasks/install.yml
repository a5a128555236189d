---
- name: Create the package cache directory
  ansible.builtin.file:
    path: "{{ __tools_cache }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Copy the pgmahout package
  ansible.builtin.copy:
    src: "{{ __tools_file }}"
    dest: "{{ __tools_copy }}"
    owner: root
    group: root
    mode: "0644"

- name: Complete an interrupted package installation
  ansible.builtin.include_role:
    name: packages
    tasks_from: debian_interrupted
  when: ansible_facts['os_family'] == 'Debian'

- name: Install the pgmahout package (Debian, Ubuntu)
  ansible.builtin.include_tasks: install_debian.yml
  when:
    - not ansible_check_mode
    - ansible_facts['os_family'] == 'Debian'

- name: Install the pgmahout package (EL)
  ansible.builtin.dnf:
    name: "{{ __tools_copy }}"
    state: present
    # The package is built locally and unsigned; the copy has just verified its checksum.
    disable_gpg_check: true
    allow_downgrade: true
  register: __tools_dnf
  when:
    - not ansible_check_mode
    - ansible_facts['os_family'] != 'Debian'

- name: Reinstall another build of the same version (EL)
  ansible.builtin.command:
    argv: [dnf, -y, --nogpgcheck, reinstall, "{{ __tools_copy }}"]
  changed_when: true
  when:
    - not ansible_check_mode
    - ansible_facts['os_family'] != 'Debian'
    - __tools_dnf is not changed

- name: Record the checksum of the installed package
  ansible.builtin.copy:
    content: "{{ __tools_marker_content }}"
    dest: "{{ __tools_marker }}"
    owner: root
    group: root
    mode: "0644"
  notify: restart_guard
