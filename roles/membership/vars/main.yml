---
__membership_fence:
  - "{{ membership_command }}"
  - fence
  - "{{ membership_node }}"
  - --json
__membership_inventories: "{{ ['--inventory'] | product(ansible_inventory_sources) | flatten }}"
__membership_given: "{{ ['--facts', '-'] if membership_facts | length > 0 else [] }}"
# The node's secret files, and a pattern for those in the PostgreSQL user's home.
__membership_secrets: >-
  {{ membership_manifest | selectattr('secret') | map(attribute='destination') | list }}
__membership_his: "{{ membership_layout.postgres_home | regex_escape }}/"
__membership_keys:
  - "{{ membership_layout.postgres_home }}/.ssh/id_ed25519_pgmahout"
  - "{{ membership_layout.postgres_home }}/.ssh/id_ed25519_pgmahout.pub"
  - "{{ membership_layout.postgres_home }}/.ssh/known_hosts"
# The certificates would let an attacker impersonate a server. The manifest lists them only when they are renewed.
__membership_of_root:
  - /etc/sudoers.d/pgmahout
  - /etc/sudoers.d/pgmahout-terminal
  - "{{ membership_layout.etc }}/tls/postgresql.pem"
  - "{{ membership_layout.etc }}/tls/pgpool.pem"
  - "{{ membership_layout.etc }}/entry_hook"
  - /var/backups/pgmahout/replaced # by role rendered_files
# The forced command of the nodes' SSH keys.
__membership_agent: "{{ membership_layout.libexec }}/node"
__membership_psql:
  - env
  - "PGOPTIONS={{ membership_layout.session_options | default('') }}"
  - "{{ membership_layout.postgresql_bin }}/psql"
  - -XAtqw
  - "--host={{ membership_layout.postgresql_socket }}"
  - "--port={{ membership_cluster.postgresql.port }}"
  - "--username={{ membership_cluster.postgresql.superuser }}"
  - --dbname=postgres
__membership_flushed_query: >-
  select json_build_object('connected', coalesce(json_agg(application_name), '[]'), 'flushed',
  coalesce(json_agg(application_name) filter (where state = 'streaming'
  and flush_lsn >= '{{ __membership_reached.stdout | default('') }}'), '[]')) from pg_stat_replication
__membership_standbys: >-
  {{ __membership_flushed.stdout | default('{}', true) | from_json }}
# A connection of a machine that lost its power lasts until wal_sender_timeout.
__membership_connected: >-
  {{ [membership_node | default('')] | intersect(__membership_standbys.connected | default([])) }}
__membership_behind: >-
  {{ membership_confirmers | default(ansible_play_hosts, true)
  | difference([membership_primary] + __membership_standbys.flushed | default([])) }}
# PostgreSQL allows a-z, 0-9 and "_" in the name of a slot, nothing that would need quoting.
__membership_slot_text: "'{{ membership_slot }}'"
__membership_slot_query: >-
  select slot_name from pg_replication_slots where slot_name = {{ __membership_slot_text }} and not active
__membership_backends: "{{ membership_backends or membership_cluster.nodes | map(attribute='name') | list }}"
# The description names a tag only where it is set.
__membership_leaders: >-
  {{ membership_cluster.nodes | selectattr('never_promote', 'undefined') | map(attribute='name')
  | select('in', __membership_backends) | list }}
