---
haproxy_files_known: {}
haproxy_ready: true
