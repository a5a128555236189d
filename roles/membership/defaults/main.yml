---
membership_backends: []
membership_confirm: ""
membership_confirmers: []
membership_facts: {}
membership_fewest_nodes: 1
membership_gone: false
membership_leaves: true
membership_manifest: []
membership_os_user: postgres
membership_wait_seconds: 120
