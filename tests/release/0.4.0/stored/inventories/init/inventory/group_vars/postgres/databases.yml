---
# A role and a database for the application. The role's password is in the
# vault. Add more to these lists, then run pgmahout apply.
pgmahout_users:
  - name: app
    password: "{{ vault_app_password }}"
pgmahout_databases:
  - name: app
    owner: app
    # readers: [reports]
# Further extensions take one line each, as in {name: vector, database: app}.
# This one counts the statements of all databases for pgmahout queries.
pgmahout_extensions:
  - {name: pg_stat_statements, database: postgres}
# Parameters of postgresql.conf. Slow statements are logged, as lock waits are.
# Statements such as ALTER ROLE are not counted, because they hold passwords.
pgmahout_postgresql_settings:
  log_min_duration_statement: 1s
  log_parameter_max_length: 0
  pg_stat_statements.track_utility: "off"
# Superusers can log in from the nodes only. To allow another host at port
# 5432, add a rule to pgmahout_postgresql_hba.
pgmahout_superuser_from_network: false
