---
# An interrupted run (power loss, kill -9) leaves half-installed packages and dpkg's journal behind. apt refuses to work
# until both are cleared.
- name: Look for half-installed packages
  ansible.builtin.command:
    argv: [dpkg, --audit]
  register: __packages_audit
  changed_when: false
  check_mode: false

- name: Look for pending entries in dpkg's journal
  ansible.builtin.find:
    paths: [/var/lib/dpkg/updates]
    patterns: ["[0-9]*"]
  register: __packages_notes
  check_mode: false

- name: Check for an existing policy-rc.d
  ansible.builtin.stat:
    path: /usr/sbin/policy-rc.d
  register: __packages_policy
  check_mode: false

- name: Complete the interrupted installation
  when: >-
    __packages_audit.stdout | length > 0 or __packages_notes.matched > 0
    or (__packages_policy.stat.exists and __packages_policy_is_ours | bool)
  block:
    # As at the installation: nothing may run with the packages' own configuration.
    - name: Keep the packages from starting anything
      ansible.builtin.copy:
        content: "{{ __packages_policy_content }}"
        dest: /usr/sbin/policy-rc.d
        owner: root
        group: root
        mode: "0755"
      when: __packages_policy_is_ours | bool

    # Packages with missing dependencies fail here; the next task repairs them.
    - name: Configure the unpacked packages
      ansible.builtin.command:
        argv: [dpkg, --configure, -a]
      environment:
        DEBIAN_FRONTEND: noninteractive
      register: __packages_configured
      changed_when: true
      failed_when: false
      until: "'lock' not in __packages_configured.stderr | default('')"
      retries: 30
      delay: 10
      when: not ansible_check_mode

    # ansible.builtin.apt repairs only packages that it is given by name.
    - name: Install the missing dependencies # noqa: command-instead-of-module
      ansible.builtin.command:
        argv: [apt-get, --yes, -o, DPkg::Lock::Timeout=300, --fix-broken, install]
      environment:
        DEBIAN_FRONTEND: noninteractive
      changed_when: true
      when: not ansible_check_mode

    - name: Show what would be completed
      ansible.builtin.debug:
        msg: "Would complete packages that are half installed: dpkg --configure -a, apt-get --fix-broken install."
      changed_when: true
      when: ansible_check_mode
  always:
    - name: Let packages start services again
      ansible.builtin.file:
        path: /usr/sbin/policy-rc.d
        state: absent
      when: __packages_policy_is_ours | bool
