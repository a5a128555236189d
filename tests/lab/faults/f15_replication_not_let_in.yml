---
row: F15
fault: pg_hba.conf of the standbys rejects replication when one of them takes over
leader: standby
set_up:
  - standbys: >-
      file=$(sql 'SHOW hba_file'); cp -p "$file" /root/pg_hba.kept;
      { echo 'host replication all all reject'; cat /root/pg_hba.kept; } >"$file"; sql 'SELECT pg_reload_conf()'
break:
  - leader: replace_primary <primary.number>
hold: 10
heal:
  - standbys: file=$(sql 'SHOW hba_file'); cat /root/pg_hba.kept >"$file"; sql 'SELECT pg_reload_conf()'
expect:
  writes: false
