---
cluster_facts_command: ""
cluster_facts_secure_logging: true
cluster_facts_ansible_minimum: "2.14"
cluster_facts_ansible_below: "2.22"
