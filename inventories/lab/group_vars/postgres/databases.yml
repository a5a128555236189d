---
pgmahout_users:
  - {name: app, password: ChangeMe}
pgmahout_databases:
  - {name: app, owner: app}
