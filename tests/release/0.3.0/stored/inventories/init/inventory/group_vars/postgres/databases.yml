---
# A role and a database for the application. The role's password is in the
# vault. Add more to these lists. Extensions have a list of their own:
#
# pgmahout_extensions:
#   - name: pg_stat_statements
#     database: app
pgmahout_users:
  - name: app
    password: "{{ vault_app_password }}"
pgmahout_databases:
  - name: app
    owner: app
# The superuser can log in from the nodes only. To allow another host, add a
# rule to pgmahout_postgresql_hba and pgmahout_pool_hba.
pgmahout_superuser_from_network: false
