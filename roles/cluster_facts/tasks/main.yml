---
- name: Check the version of Ansible
  ansible.builtin.assert:
    that:
      - ansible_version.full is version(cluster_facts_ansible_minimum, '>=')
    fail_msg: >-
      This is ansible-core {{ ansible_version.full }}; the roles are written for {{ cluster_facts_ansible_minimum }}
      and newer.
    quiet: true
  run_once: true

- name: Warn of a newer Ansible
  ansible.builtin.debug:
    msg: >-
      ansible-core {{ ansible_version.full }} is newer than those that the roles are written for. If a task fails, try
      one below {{ cluster_facts_ansible_below }}.
  when: ansible_version.full is version(cluster_facts_ansible_below, '>=')
  run_once: true

- name: Check that every node of the group takes part
  ansible.builtin.assert:
    that:
      - ansible_play_hosts_all | sort == groups['postgres'] | sort
    fail_msg: >-
      The files of each node name all nodes, so the whole group must take part: run without --limit (choose stages with
      --tags instead). Now: hosts {{ ansible_play_hosts_all | join(', ') }} of {{ groups['postgres'] | join(', ') }}.
    quiet: true
  run_once: true

- name: Check that pgmahout is on the controller
  ansible.builtin.assert:
    that:
      - __cluster_facts_binary is file
    fail_msg: >-
      No pgmahout binary on the controller (looked at {{ cluster_facts_command | default('', true) }}
      {{ __cluster_facts_candidates | join(', ') }}). Build it: cmake --preset release && cmake --build --preset
      release,
      or name one with pgmahout_command.
    quiet: true
  run_once: true
  become: false
  delegate_to: localhost

- name: Read the settings
  ansible.builtin.import_tasks: settings.yml

- name: Gather the facts of the machines
  ansible.builtin.setup:
    gather_subset: ["!all", "network", "hardware", "virtual"]
    gather_timeout: 20
  ignore_unreachable: true
  any_errors_fatal: false # the next task lists all unreachable hosts and fails

- name: Check that every machine answered
  ansible.builtin.assert:
    that:
      - __cluster_facts_silent | length == 0
    fail_msg: >-
      No answer over SSH from {{ __cluster_facts_silent | join(', ') }} (see the message above). Nothing was changed.
      Bring it back (or check its address, user, key and host key in the inventory), then run again.
    quiet: true
  vars:
    __cluster_facts_silent: >-
      {%- set silent = [] -%}
      {%- for node in groups['postgres'] -%}
      {%- if hostvars[node].ansible_facts.distribution is not defined -%}{%- set _ = silent.append(node) -%}{%- endif
      -%}
      {%- endfor -%}
      {{- silent -}}
  run_once: true
  delegate_to: localhost
  become: false

# The files also hold private keys, which must not leave the node.
- name: Read the certificates of the servers, the size of the smaller disk, and what the defaults depend on
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - |
        test ! -e "$1/cluster.json" || echo in use
        for server in postgresql pgpool; do
          echo '|'
          test ! -e "$1/tls/$server.pem" ||
            sed -n '/^-----BEGIN CERTIFICATE/,/^-----END CERTIFICATE/p' "$1/tls/$server.pem"
        done
        echo '|'
        for place in "$2" "${3:-$2/pg_wal/}"; do
          until test -e "$place"; do place=$(dirname "$place"); done
          timeout 20 df --output=size --block-size=1G "$place" | tr -dc '0-9\n'
        done | grep . | sort -n | head -n 1
        echo '|'
        sh -s
      - certificates
      - /etc/pgmahout
      - "{{ cluster_facts_settings.pgmahout_postgresql_data_directory | default(__cluster_facts_usual_home, true) }}"
      - "{{ cluster_facts_settings.pgmahout_postgresql_wal_directory | default('', true) }}"
    stdin: "{{ lookup('ansible.builtin.file', 'describe_host') }}"
  register: __cluster_facts_certificates
  changed_when: false
  check_mode: false

- name: Collect this machine's facts for the renderer
  ansible.builtin.set_fact:
    cluster_facts_machine:
      os_family: "{{ 'debian' if ansible_facts['os_family'] == 'Debian' else 'el' }}"
      os_version: "{{ __cluster_facts_os_version | string }}"
      # Rounded, so that derived settings do not change when a new kernel takes a few MiB more or less.
      memory_mb: "{{ ansible_facts['memtotal_mb'] | int // 64 * 64 }}"
      # Two digits, because the size of some file systems changes with their neighbours.
      disk_mb: >-
        {{ __cluster_facts_disk_gb | int // __cluster_facts_disk_step | int * __cluster_facts_disk_step | int * 1024 }}
      interface: "{{ __cluster_facts_devices[__cluster_facts_address] | default('') }}"
      devices: "{{ __cluster_facts_devices }}" # for a host whose name the renderer looks up
      ssh_host_keys: "{{ __cluster_facts_host_keys }}"
      in_use: "{{ __cluster_facts_certificates.stdout is match('in use') }}"
      postgresql_certificate: "{{ __cluster_facts_certificates.stdout.split('|')[1] | trim }}"
      pgpool_certificate: "{{ __cluster_facts_certificates.stdout.split('|')[2] | trim }}"
      description: "{{ __cluster_facts_certificates.stdout.split('|', 4)[4] }}"
      settings: "{{ cluster_facts_settings }}"
    cluster_facts_binary: "{{ __cluster_facts_binary }}"
  no_log: true # the settings hold secrets

- name: Combine the facts of all machines
  ansible.builtin.set_fact:
    cluster_facts_machines: >-
      {{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars,
      'cluster_facts_machine'))) }}
  no_log: true

- name: Check the inventory and render the files of all nodes
  ansible.builtin.command:
    argv: "{{ [cluster_facts_binary, 'render'] + __cluster_facts_inventories + ['--facts', '-', '--json'] }}"
    stdin: "{{ cluster_facts_machines | to_json }}"
  register: cluster_facts_rendered
  failed_when: false # the next task fails, with the messages, which hold no secret
  changed_when: false
  check_mode: false
  no_log: true # else the controller's journal gets the settings
  run_once: true
  delegate_to: localhost
  become: false

- name: Report errors in the inventory
  ansible.builtin.fail:
    msg: >-
      {{ cluster_facts_rendered.stderr | default(cluster_facts_rendered.msg, true) }}
      {{- '. Ansible cannot resolve: ' ~ __cluster_facts_all_unresolved | join(', ')
      if __cluster_facts_all_unresolved | length > 0 else '' }}
  when: cluster_facts_rendered.rc | default(1) != 0
  run_once: true

- name: Show warnings about the inventory
  ansible.builtin.debug:
    msg: "{{ cluster_facts_rendered.stderr_lines }}"
  when: cluster_facts_rendered.stderr | default('') | length > 0
  run_once: true

# A registered result is never templated a second time (set_fact values are): passwords may hold "{{".
- name: Keep the rendered files in memory
  ansible.builtin.debug:
    msg: "{{ cluster_facts_rendered.stdout | from_json }}"
  register: cluster_facts_result
  no_log: "{{ cluster_facts_secure_logging }}"
  run_once: true

- name: Set the facts that later plays use
  ansible.builtin.set_fact:
    cluster_facts_initial_primary: >-
      {{ cluster_facts_result.msg.hosts.values() | map(attribute='node') | selectattr('initial_primary')
      | map(attribute='name') | first }}
    cluster_facts_node: "{{ cluster_facts_result.msg.hosts[inventory_hostname].node }}"
    cluster_facts_backends: >-
      {{ cluster_facts_result.msg.hosts.values() | map(attribute='node') | selectattr('is_backend', 'defined')
      | selectattr('is_backend') | map(attribute='name') | list }}
    cluster_facts_confirmers: >-
      {{ cluster_facts_result.msg.hosts.values() | map(attribute='node') | selectattr('confirms', 'defined')
      | selectattr('confirms') | map(attribute='name') | list }}
    cluster_facts_postgresql_version: >-
      {{ cluster_facts_result.msg.cluster.postgresql.version | string | regex_search('^[0-9]+') }}
    cluster_facts_pgpool_version: "{{ cluster_facts_result.msg.cluster.pgpool.version | string }}"
    cluster_facts_stack: "{{ cluster_facts_result.msg.stack.name | default('pgpool') }}"
    cluster_facts_extension_packages: >-
      {{ cluster_facts_result.msg.hosts[inventory_hostname].layout.packages_by_control_file | default({}) }}
    # With TLS, PgBouncer does not start without the system's certificate authorities.
    cluster_facts_further_packages: >-
      {{ (['haproxy'] if cluster_facts_result.msg.cluster.proxy is defined else [])
      + (['pgbouncer', 'ca-certificates'] if cluster_facts_result.msg.cluster.pooler is defined else [])
      + (['prometheus-node-exporter'] if __cluster_facts_monitoring.kind is defined else [])
      + (__cluster_facts_server_packages
      if cluster_facts_result.msg.hosts[inventory_hostname].node.has_server | default(true) else []) }}
