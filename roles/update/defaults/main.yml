---
update_command: ""
update_package: ""
update_os_user: postgres
update_wait_seconds: 0
