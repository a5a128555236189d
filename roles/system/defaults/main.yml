---
system_files_known: {}
system_wal_directory: ""
system_time_sync: true
system_sysctl:
  vm.swappiness: "1"
  vm.dirty_background_bytes: "67108864"
  vm.dirty_bytes: "536870912"
