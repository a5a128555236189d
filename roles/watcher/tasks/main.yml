---
- name: Gather the host's facts
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", "os_family"]

- name: List the host's services
  ansible.builtin.service_facts:

- name: List the host's packages
  ansible.builtin.package_facts:

- name: Find this host's source address towards the nodes
  ansible.builtin.command:
    argv: [ip, -json, route, get, "{{ watcher_cluster.nodes[0].address }}"]
  register: __watcher_route
  changed_when: false
  check_mode: false

- name: Record the address
  ansible.builtin.set_fact:
    watcher_address: "{{ (__watcher_route.stdout | from_json)[0].prefsrc }}"

- name: List the listening ports
  ansible.builtin.command:
    argv: [ss, -H, -l, -t, -n]
  register: __watcher_sockets
  changed_when: false
  check_mode: false

- name: Render the files of all monitoring hosts
  ansible.builtin.command:
    argv: >-
      {{ [watcher_command, 'monitoring', '--facts', '-'] + __watcher_words
      + ['--inventory'] | product(ansible_inventory_sources) | flatten }}
    stdin: "{{ watcher_machines | to_json }}"
  register: __watcher_rendered
  failed_when: false # the next task fails, with the messages, which hold no secret
  changed_when: false
  check_mode: false
  no_log: "{{ watcher_secure_logging }}"
  run_once: true
  delegate_to: localhost
  become: false

- name: Report rendering errors
  ansible.builtin.fail:
    msg: "{{ __watcher_rendered.stderr | default(__watcher_rendered.msg, true) }}"
  when: __watcher_rendered.rc | default(1) != 0
  run_once: true

# Handlers cannot see this role's variables. A registered result is never templated again, which matters because
# passwords may contain braces.
- name: Keep the files in memory
  ansible.builtin.debug:
    msg: "{{ __watcher_rendered.stdout | from_json }}"
  register: watcher_said
  no_log: "{{ watcher_secure_logging }}"
  run_once: true

- name: Record the state of the services
  ansible.builtin.set_fact:
    watcher_units: "{{ __watcher_units }}"

- name: Check that the host can run Prometheus and Alertmanager
  ansible.builtin.assert:
    that:
      - ansible_facts['os_family'] == 'Debian'
      - __watcher_taken | length == 0
    fail_msg: >-
      {{ inventory_hostname }} was not changed. {{ 'Another program listens there at ' ~ __watcher_taken | join(', ')
      ~ ': stop it, or set other ports (pgmahout_prometheus_port, pgmahout_alertmanager_port,
      pgmahout_alertmanager_peer_port).' if __watcher_taken | length > 0 else
      'Prometheus has packages for Debian and Ubuntu only.' }}
    quiet: true

- name: Install the missing packages
  when:
    - __watcher_missing | length > 0
    - not ansible_check_mode
  block:
    # policy-rc.d 101: none may run with the packages' configuration.
    - name: Install the packages
      ansible.builtin.apt:
        name: "{{ __watcher_missing }}"
        update_cache: true
        install_recommends: false
        policy_rc_d: 101
        lock_timeout: 300

    - name: Disable the packages' services that pgmahout's units replace
      ansible.builtin.systemd:
        name: "{{ item }}.service"
        enabled: false
      loop: "{{ __watcher_missing | difference(['nftables']) }}"

- name: Show what would be installed
  ansible.builtin.debug:
    msg: "Would install: {{ __watcher_missing | join(' ') }}"
  changed_when: true
  when:
    - __watcher_missing | length > 0
    - ansible_check_mode

- name: Restrict access to the monitoring ports
  ansible.builtin.include_role:
    name: firewall
  vars:
    firewall_kind: none
    firewall_network: "{{ watcher_cluster.network }}"
    firewall_watchers: "{{ watcher_cluster.monitoring.network }}"
    firewall_clients:
      - port: "{{ watcher_said.msg.ports.prometheus }}"
        networks: "{{ watcher_said.msg.page.networks }}"
    firewall_watched_tcp_ports: ["{{ watcher_said.msg.ports.prometheus }}", "{{ watcher_said.msg.ports.alertmanager }}"]
    firewall_members: "{{ watcher_cluster.nodes | map(attribute='address') | list + __watcher_addresses }}"
    firewall_internal_tcp_ports: ["{{ watcher_said.msg.ports.alertmanager_peers }}"]
    firewall_internal_udp_ports: ["{{ watcher_said.msg.ports.alertmanager_peers }}"]
  when:
    - watcher_closes_ports
    - not ansible_check_mode or __watcher_missing | length == 0

- name: Run Prometheus and Alertmanager
  ansible.builtin.include_role:
    name: monitoring
  vars:
    monitoring_cluster: "{{ watcher_cluster }}"
    monitoring_layout: "{{ watcher_layout }}"
    monitoring_manifest: "{{ watcher_said.msg.watchers[inventory_hostname] }}"
    monitoring_units: "{{ watcher_units }}"
    monitoring_ready: "{{ not ansible_check_mode or __watcher_missing | length == 0 }}"

- name: Wait until Prometheus scrapes every node
  ansible.builtin.uri:
    url: 'https://127.0.0.1:{{ watcher_said.msg.ports.prometheus }}/api/v1/query?query=up{job="pgmahout"}'
    url_username: "{{ watcher_said.msg.page.user }}"
    url_password: "{{ watcher_said.msg.page.password }}"
    force_basic_auth: true
    validate_certs: false # it is this host's own port
  register: __watcher_seen
  until: __watcher_silent | length == 0
  retries: 30
  delay: 2
  failed_when: false
  when: not ansible_check_mode

- name: Check that Prometheus scrapes every node
  ansible.builtin.assert:
    that: __watcher_silent | length == 0
    fail_msg: >-
      The Prometheus of {{ inventory_hostname }} gets no metrics from {{ __watcher_silent | join(', ') }}. The nodes
      accept only the addresses of the group monitoring, and pgmahout_monitoring_network.
      Add {{ watcher_address }} there.
    quiet: true
  when: not ansible_check_mode
