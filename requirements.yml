---
# What the roles use beside ansible-core. The lower bounds are what Debian 12's package "ansible" holds.
collections:
  - name: ansible.posix
    version: ">=1.5.4,<3"
  - name: community.general
    version: ">=6.6.2,<14"
  - name: community.postgresql
    version: ">=2.4.2,<5"
