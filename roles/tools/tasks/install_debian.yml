---
- name: Read the package's name
  ansible.builtin.command:
    argv: [dpkg-deb, --show, --showformat, "${Package}", "{{ __tools_copy }}"]
  register: __tools_name
  changed_when: false

# If the user names the controller's package, install the node package inside it.
- name: Extract the controller's package
  ansible.builtin.command:
    argv: [dpkg-deb, --extract, "{{ __tools_copy }}", "{{ __tools_unpacked }}"]
  changed_when: true
  when: __tools_name.stdout == 'pgmahout'

- name: Find the node package inside it
  ansible.builtin.find:
    paths: ["{{ __tools_unpacked }}{{ __tools_carried }}"]
    patterns: ["pgmahout-node*.deb"]
  register: __tools_inner
  when: __tools_name.stdout == 'pgmahout'

- name: Read the package's architecture and dependencies
  ansible.builtin.command:
    argv: [dpkg-deb, --show, --showformat, "{{ __tools_format }}", "{{ __tools_chosen }}"]
  register: __tools_needs
  changed_when: false

# Preflight has checked it, unless it was left out or the controller has no dpkg.
- name: Check that the package suits this node
  ansible.builtin.import_tasks: fit.yml
  vars:
    __tools_fields: "{{ __tools_needs.stdout_lines }}"

# A newer package may need a further library. apt installs that first, so that the new programs run at once.
# The apt module takes only names, not alternatives, and library names differ between distribution releases.
- name: Install the package's dependencies # noqa: command-instead-of-module
  ansible.builtin.command:
    argv:
      - apt-get
      - --yes
      - --option=DPkg::Lock::Timeout=300
      - --no-install-recommends
      - satisfy
      - "{{ __tools_needs.stdout_lines[1] }}"
  environment:
    DEBIAN_FRONTEND: noninteractive
  changed_when: true
  when:
    - tools_installed_version | length > 0
    - __tools_needs.stdout_lines | length > 1

# dpkg replaces our package file by file. apt would remove it first, leaving a failover nothing to run.
- name: Replace the installed package with dpkg
  ansible.builtin.command:
    argv: [dpkg, --install, "{{ __tools_chosen }}"]
  register: __tools_dpkg
  changed_when: true
  failed_when: false # the next task handles missing dependencies and a held lock
  when: tools_installed_version | length > 0

# The apt module skips a package of the same version, even if it is another build.
- name: Install the package and its dependencies with apt # noqa: command-instead-of-module
  ansible.builtin.command:
    argv:
      - apt-get
      - --yes
      - --option=DPkg::Lock::Timeout=300
      - --no-install-recommends
      - --allow-downgrades
      - --reinstall
      - install
      - "{{ __tools_chosen }}"
  environment:
    DEBIAN_FRONTEND: noninteractive
  changed_when: true
  when: __tools_dpkg.rc | default(1) != 0

- name: Remove the extracted files
  ansible.builtin.file:
    path: "{{ __tools_unpacked }}"
    state: absent
  when: __tools_name.stdout == 'pgmahout'
