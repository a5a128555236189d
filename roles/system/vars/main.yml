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
# Each session maps all of shared_buffers, and with small pages its page tables take 0.2 % of that. The kernel gathers
# huge pages when PostgreSQL starts, and takes them back when it stops. So nothing is set aside while a server runs
# without them. The number is a ceiling: half of the memory, in pages of 2 MiB. A higher one of somebody else stays.
__system_huge_page_ceiling: "{{ ansible_facts['memtotal_mb'] | default(0) | int // 1024 * 256 }}"
__system_wants_huge_pages: >-
  {{ ansible_facts['memtotal_mb'] | default(0) | int >= 15000 and 'vm.nr_hugepages' not in system_sysctl }}
__system_huge_pages: >-
  {{ {'vm.nr_overcommit_hugepages': __system_huge_page_ceiling | string}
  if __system_present_ceiling.content is defined
  and __system_present_ceiling.content | b64decode | int <= __system_huge_page_ceiling | int else {} }}
