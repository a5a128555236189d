#!/bin/sh
# Stands in for Pgpool-II 4.3 and its control programs, by whose names it is called: what it believes is in files that the
# machines share. The first machine leads. "pool lost OLD NEW" is what a failed health check begins.
pool=/srv/pool
called=${0##*/}

info() { # NODE: its line as pcp_health_check_stats prints it
  state=up role=standby
  [ ! -e "$pool/down.$1" ] || state=down
  [ "$(cat $pool/primary)" != "$1" ] || role=primary
  echo "$1 10.97.0.$(($1 + 1)) 5433 $state $role 2026-01-01 00:00:00 9 9 0 0 0 0.000000 0 5 1 3.6 2026-01-01 00:00:00"
}

call() { # COMMAND NODE NEW OLD: with the arguments that the rendered pgpool.conf gives it
  "/usr/libexec/pgmahout/$1" "$2" "10.97.0.$(($2 + 1))" 5433 /data1/pgsql/15/data "$3" "10.97.0.$(($3 + 1))" "$4" "$4" \
    5433 /data1/pgsql/15/data "10.97.0.$(($4 + 1))" 5433 >>"$pool/log" 2>&1
}

replace() { # OLD NEW
  touch "$pool/down.$1"
  call failover "$1" "$2" "$1" || return
  echo "$2" >"$pool/primary"
  for node in 0 1 2; do [ "$node" = "$2" ] || touch "$pool/down.$node"; done
  for node in 0 1 2; do [ "$node" = "$2" ] || call follow_primary "$node" "$2" "$1"; done
}

search() { # for the primary, as after each attachment
  for each in 0 1 2; do
    [ "$(psql -XAtw -h "10.97.0.$((each + 1))" -p 5433 -U postgres -c 'select pg_is_in_recovery()' 2>/dev/null)" != f ] ||
      echo "$each" >"$pool/primary"
  done
}

if [ "$called" = pool ]; then
  replace "$2" "$3"
  exit
fi
while [ $# -gt 0 ]; do
  case "$1" in
    -n) node=$2; shift ;;
    -h | -p | -U) shift ;;
  esac
  shift
done
case "$called" in
  pcp_watchdog_info) cat $pool/watchdog ;;
  pcp_health_check_stats) info "$node" ;;
  pcp_attach_node) rm -f "$pool/down.$node"; search ;;
  pcp_detach_node) touch "$pool/down.$node" ;;
  pcp_promote_node) setsid /usr/sbin/pool lost "$(cat $pool/primary)" "$node" </dev/null >/dev/null 2>&1 & ;;
esac
