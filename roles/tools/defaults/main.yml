---
tools_command: ""
tools_files_known: {}
tools_os_user: postgres
tools_package: ""
tools_former_vip: ""
tools_ready: true
tools_installed_version: ""
tools_secure_logging: true
