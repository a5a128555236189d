---
# What the cluster is for. Passwords of users belong into vault.yml, by
# reference:
#
# pgmahout_users:
#   - name: app
#     password: "{{ vault_app_password }}"
# pgmahout_databases:
#   - name: app
#     owner: app
# pgmahout_extensions:
#   - name: vector
#     database: app
pgmahout_databases: []
