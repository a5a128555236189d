---
backup_files_known: {}
backup_ready: true
backup_primary: ""
backup_os_user: postgres
backup_keeper: {}
backup_test_directory: ""
