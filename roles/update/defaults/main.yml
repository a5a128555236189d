---
update_command: ""
update_package: ""
update_os_user: postgres
update_wait_seconds: 0
update_system: false
update_successor: ""
update_keeps_primary: false
update_reboot_seconds: 1800
