---
- name: Find the node package
  ansible.builtin.import_tasks: package.yml

- name: Read the package's version
  ansible.builtin.command:
    argv: [dpkg-deb, --field, "{{ __tools_file }}", Version]
  register: __tools_version
  changed_when: false
  check_mode: false
  failed_when: false # a non-Debian controller cannot read it
  delegate_to: localhost
  become: false
  when: __tools_extension == 'deb'

# The version does not distinguish builds, so the marker records the installed file's checksum. A package that was
# installed by hand leaves the marker as it was. On a node that was also the controller, removing the controller's
# package removes /usr/bin/pgmahout too.
- name: Install the pgmahout package
  ansible.builtin.include_tasks: install.yml
  when: >-
    tools_installed_version | length == 0
    or __tools_version.stdout | default('') not in ['', tools_installed_version]
    or tools_files_known[__tools_marker].checksum | default('') != __tools_marker_content | hash('sha1')
    or '/usr/bin/pgmahout' not in tools_files_known

- name: Restart the pgmahout services if they predate the installed package
  ansible.builtin.debug:
    msg: The package was installed after our services were started.
  changed_when: true
  notify: restart_guard
  when: __tools_is_newer | bool

- name: Create the state directory
  ansible.builtin.file:
    path: "{{ tools_layout.state }}"
    state: directory
    owner: "{{ tools_os_user if tools_ready else omit }}"
    group: "{{ tools_os_user if tools_ready else omit }}"
    mode: "0700"
  when: >-
    [__tools_there.owner | default(''), __tools_there.group | default(''), __tools_there.mode | default('')]
    != [tools_os_user, tools_os_user, '0700']
  vars:
    __tools_there: "{{ tools_files_known[tools_layout.state] | default({}) }}"

- name: Keep sudo from asking for a terminal
  ansible.builtin.import_tasks: terminal.yml
  when: tools_ready | bool

- name: Install the files that all other roles need
  ansible.builtin.import_tasks: files.yml

# The new sudoers rules let no service raise or remove it.
- name: Take down the former VIP
  ansible.builtin.command:
    argv: [ip, -statistics, address, flush, to, "{{ tools_former_vip }}"]
  register: __tools_flushed
  changed_when: "'Deleting' in __tools_flushed.stdout"
  when: tools_former_vip | length > 0
