---
__system_logind_conf: /etc/systemd/logind.conf.d/pgmahout.conf
__system_logind: |
  # Written by pgmahout.
  [Login]
  RemoveIPC=no
# A container shares its host's kernel and clock, so neither is configured there.
__system_is_container: "{{ 'container' in ansible_facts['virtualization_tech_guest'] | default([]) }}"
__system_time_units: [chrony.service, chronyd.service, ntpsec.service, ntp.service, systemd-timesyncd.service]
__system_keeps_time: >-
  {{ __system_time_units | map('extract', system_units) | selectattr('active', 'defined')
  | selectattr('active', 'equalto', 'active') | list | length > 0 }}
