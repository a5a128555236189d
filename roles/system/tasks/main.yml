---
- name: Keep logind from removing the server's shared memory
  ansible.builtin.include_tasks: logind.yml
  when: system_files_known[__system_logind_conf].checksum | default('') != __system_logind | hash('sha1')

# A kernel without huge pages lacks the file.
- name: Read how many huge pages the kernel may gather
  ansible.builtin.slurp:
    src: /proc/sys/vm/nr_overcommit_hugepages
  register: __system_present_ceiling
  failed_when: false
  when:
    - __system_wants_huge_pages | bool
    - not __system_is_container | bool

- name: Set the kernel's parameters
  ansible.posix.sysctl:
    name: "{{ item.key }}"
    value: "{{ item.value }}"
    sysctl_file: /etc/sysctl.d/60-pgmahout.conf
    state: present
    reload: true
  loop: "{{ __system_huge_pages | combine(system_sysctl) | dict2items }}"
  when: not __system_is_container | bool

# These parameters are per network namespace, so they apply in containers too.
- name: Set the network parameters for TCP timeouts and the guard's probes
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: system
    rendered_files_known: "{{ system_files_known }}"
    rendered_files_manifest: "{{ system_manifest }}"

- name: Set up time synchronisation
  ansible.builtin.include_tasks: time.yml
  when:
    - system_time_sync
    - not __system_is_container | bool
    - not __system_keeps_time | bool

- name: Label the directories for SELinux
  ansible.builtin.include_tasks: selinux.yml
  when: ansible_facts['selinux'].status | default('disabled') == 'enabled'
