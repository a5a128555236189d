---
# This table is ours alone and works with any firewall or none. It only restricts access and never opens a port.
- name: Create the directory of the rules for internal ports
  ansible.builtin.file:
    path: "{{ __firewall_internal_file | dirname }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write the rules for internal ports
  block:
    - name: Validate and write the rules
      ansible.builtin.copy:
        dest: "{{ __firewall_internal_file }}"
        content: "{{ __firewall_internal_rules }}"
        owner: root
        group: root
        mode: "0644"
        validate: nft --check --file %s
      register: __firewall_internal_copied
      notify: Load the rules for internal ports
  rescue:
    - name: Report that nftables rejected the rules
      ansible.builtin.fail:
        msg: >-
          nftables rejects the rules that restrict the watchdog, heartbeat and PCP ports to the nodes: {{
          __firewall_internal_copied.msg | default('') }} {{ __firewall_internal_copied.stderr | default('') }} Where
          this kernel or container has no nftables, close ports {{ (firewall_internal_tcp_ports +
          firewall_internal_udp_ports) | join(', ') }} to all but the nodes by other means and set
          pgmahout_close_internal_ports to false.

- name: Write the service that loads the rules at boot
  ansible.builtin.copy:
    dest: "{{ __firewall_internal_unit_file }}"
    content: "{{ __firewall_internal_unit }}"
    owner: root
    group: root
    mode: "0644"
  notify: Load the rules for internal ports
