---
# Ansible's own modules do not sync what they write. A power cut soon after the run would leave empty files.
- name: Make the files last
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [always]
  tasks:
    - name: Flush the system's file systems, and let the automatic repairs in again
      ansible.builtin.command:
        argv: [sh, -ec, "rm -f /run/pgmahout-run; sync --file-system /etc /usr /var/cache /var/lib"]
      changed_when: false
