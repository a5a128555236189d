---
backup_files_known: {}
backup_ready: true
backup_primary: ""
backup_os_user: postgres
backup_keeper: {}
backup_directory: ""
backup_hands_over: false
backup_test_directory: ""
