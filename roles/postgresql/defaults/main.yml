---
postgresql_files_known: {}
postgresql_is_adopted: false
postgresql_lacks_packages: false
postgresql_left_alone: []
postgresql_locales: >-
  {{ postgresql_databases | selectattr('locale', 'defined') | map(attribute='locale') | unique | list }}
postgresql_os_user: postgres
postgresql_read_only: false
postgresql_ready: true
postgresql_restart_primary: false
postgresql_secure_logging: true
postgresql_wait_seconds: 120
postgresql_tablespaces: []
