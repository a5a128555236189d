---
- name: Show what would be done once the user exists
  ansible.builtin.debug:
    msg: "Would create a key for user {{ ssh_trust_user }} and authorise the nodes' keys; the user does not exist yet."
  changed_when: true
  when: not ssh_trust_user_exists

- name: Let the nodes' users reach each other's node agent
  when: ssh_trust_user_exists
  vars:
    ansible_remote_tmp: /tmp # that user has no such directory yet
  block:
    - name: Create the directory of the keys
      pgmahout_place:
        path: "{{ ssh_trust_home }}/.ssh"
        owner: "{{ ssh_trust_user }}"
        group: "{{ ssh_trust_user }}"
        mode: "0700"
      when: >-
        [__ssh_trust_directory.owner | default(''), __ssh_trust_directory.mode | default('')]
        != [ssh_trust_user, '0700']
      vars:
        __ssh_trust_directory: "{{ ssh_trust_files_known[ssh_trust_home ~ '/.ssh'] | default({}) }}"

    # Uses ssh-keygen directly: Ansible's module copies the key with attributes that not every file system supports.
    - name: Create the key
      ansible.builtin.command:
        argv:
          - ssh-keygen
          - -q
          - -ted25519
          - -N
          - ""
          - "-Cpgmahout@{{ inventory_hostname }}"
          - "-f{{ __ssh_trust_file }}"
        creates: "{{ __ssh_trust_file }}"
        chdir: /
      become: true
      become_user: "{{ ssh_trust_user }}"
      register: __ssh_trust_created

    # A module that may not read the login's home moves there, and warns if it has to create it.
    - name: Create Ansible's directory for this user # noqa: no-handler
      ansible.builtin.file:
        path: "{{ ssh_trust_home }}/.ansible/tmp"
        state: directory
        mode: "0700"
      become: true
      become_user: "{{ ssh_trust_user }}"
      when: __ssh_trust_created is changed

    - name: Read the public key
      ansible.builtin.command:
        argv: [ssh-keygen, -y, -f, "{{ __ssh_trust_file }}"]
        chdir: /
      become: true
      become_user: "{{ ssh_trust_user }}"
      register: __ssh_trust_public
      changed_when: false
      check_mode: false
      failed_when: __ssh_trust_public.rc != 0 and not ansible_check_mode

    - name: Share the public key with the other nodes
      ansible.builtin.set_fact:
        ssh_trust_key:
          public_key: "{{ __ssh_trust_public.stdout.split()[:2] | join(' ') }}"

    # Each request would otherwise start and stop the user's service manager, 0.1 s of every failover.
    - name: Keep the user's service manager running
      ansible.builtin.command:
        cmd: "loginctl enable-linger {{ ssh_trust_user }}"
        creates: "{{ ssh_trust_linger }}"

    # "restrict" and the forced command limit a stolen key to the agent's operations. The variable excludes the
    # operations reserved for the controller. "from" accepts the key only from the nodes' addresses.
    - name: Authorise the nodes' keys for the node agent only
      ansible.posix.authorized_key:
        user: "{{ ssh_trust_user }}"
        path: "{{ ssh_trust_home }}/.ssh/authorized_keys"
        manage_dir: false
        key: "{{ __ssh_trust_known | join('\n') }}"
        key_options: >-
          {{ 'from="' ~ ssh_trust_addresses | join(',') ~ '",' if ssh_trust_addresses else '' }}restrict,command="{{
          __ssh_trust_asker }} {{ ssh_trust_command }}"
      become: true
      become_user: "{{ ssh_trust_user }}"
      when: __ssh_trust_known | length > 0

    # These belong to removed nodes and rebuilt machines. Runs only if the key of every node is known.
    - name: Revoke obsolete keys for the node agent
      ansible.builtin.lineinfile:
        path: "{{ ssh_trust_home }}/.ssh/authorized_keys"
        regexp: >-
          command="({{ __ssh_trust_asker }} )?{{ ssh_trust_command | regex_escape }}"
          (?!({{ __ssh_trust_pattern }})( |$))
        state: absent
      become: true
      become_user: "{{ ssh_trust_user }}"
      when: __ssh_trust_known | length == ansible_play_hosts | length
