---
# The rules name the source network and not the destination, so that they hold for the VIP too, wherever it is.
- name: Check that the configured firewall is the active one
  ansible.builtin.assert:
    that:
      - __firewall_backend in ['none', firewall_active]
    fail_msg: >-
      pgmahout_firewall is {{ firewall_kind }}, but the firewall that is switched on here is: {{ firewall_active }}.
      Switch the wanted one on (with a rule for SSH), or set pgmahout_firewall to auto or none. This role never
      switches a firewall on.
    quiet: true

- name: Open the ports to the cluster's network
  ansible.builtin.include_tasks: rules.yml
  when: __firewall_backend != 'none'

- name: Restrict the internal ports to the cluster's nodes
  ansible.builtin.include_tasks: internal.yml
  when:
    - __firewall_internal_wanted | bool
    - not __firewall_internal_written | bool

- name: Lift the restriction on the internal ports
  ansible.builtin.include_tasks: open.yml
  when:
    - not __firewall_internal_wanted | bool
    - __firewall_internal_file in firewall_files_known
