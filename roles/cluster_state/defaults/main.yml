---
cluster_state_packages: []
cluster_state_further_packages: []
cluster_state_units: []
cluster_state_files: []
cluster_state_ids: {}
cluster_state_leaving: ""
cluster_state_stack: pgpool
cluster_state_converting: false
