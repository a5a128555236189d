#!/bin/sh
# Arguments: PostgreSQL's major version, then the units of PostgreSQL, the arbiter, the guard and
# the repair service, then the manager's package, then the units of HAProxy and PgBouncer, or "-" for one
# that is not ours. With "system" last, the changes are those of all packages. It prints one "key=value" per line.
LC_ALL=C PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
major=$1 manager=$6 proxy=$7 pooler=$8 scope=${9-}
say() { printf '%s=%s\n' "$1" "$(printf '%s' "$2" | tr '\n\t' '  ')"; }

# The installed packages of PostgreSQL, its extensions, the cluster manager, the proxies and pgmahout.
# A Patroni or etcd beside the other stack is not ours.
installed() {
  dpkg-query -W -f '${db:Status-Abbrev} ${Package} ${Version}\n' | while read -r state name version; do
    case $name in
      "postgresql-$major" | "postgresql-$major-"* | "postgresql-"*"-$major" | postgresql-common | \
        postgresql-client-common | libpq5 | pgpool2 | libpgpool* | pgmahout | pgmahout-node) ;;
      patroni | etcd-server | etcd-client) [ "$manager" = patroni ] || continue ;;
      haproxy) [ "$proxy" != - ] || continue ;;
      pgbouncer) [ "$pooler" != - ] || continue ;;
      *) continue ;;
    esac
    case $state in ?n | ?c) continue ;; esac
    say installed "$name $version"
    case $state in h*) say held "$name" ;; esac
  done
}

# Sets pid to the postmaster in Patroni's unit $1, which Debian's pid file names. Python maps no
# source file, so the time of installation tells whether Patroni runs an older release.
patroni() {
  say uses "postgresql patroni"
  age=$(ps -o etimes= -p "$pid") &&
    [ $(($(date +%s) - $(stat -c %Z /usr/bin/patroni))) -lt "$age" ] && say outdated postgresql
  pid=$(cat /var/run/postgresql/"$major"-*.pid | while read -r each; do
    grep -qs "$1" "/proc/$each/cgroup" && echo "$each"; done)
}

# The packages whose files the running service $1 (unit $2) has loaded, and whether those files have
# been replaced since. For PostgreSQL this includes the preloaded extensions.
service() {
  pid=$(systemctl show -P MainPID "$2.service")
  case $2 in *patroni) patroni "$2" ;; esac
  [ "${pid:-0}" -gt 0 ] || return
  say runs "$1"
  files=$({
    readlink "/proc/$pid/exe"
    # After a reload the old workers keep their clients.
    [ "$1" != haproxy ] || for each in $(ps -o pid= --ppid "$pid"); do readlink "/proc/$each/exe"; done
    sed -n 's/^[^ ]* ..x[^ ]* [^ ]* [^ ]* [^ ]* *\(\/usr\/.*\)/\1/p' "/proc/$pid/maps"
  } | sort -u)
  # One call for all files, because each call is slow.
  # shellcheck disable=SC2046 # the names must be split
  dpkg-query -S $(printf '%s\n' "$files" | sed 's/ (deleted)$//') | while read -r package file; do
    package=${package%%:*}
    case $1:$package in
      postgresql:postgresql-* | arbiter:pgpool2 | arbiter:libpgpool* | arbiter:etcd-* | pgmahout:pgmahout*) ;;
      haproxy:haproxy | pgbouncer:pgbouncer) ;;
      *) continue ;;
    esac
    say uses "$1 $package"
    printf '%s\n' "$files" | grep -qxF "$file (deleted)" && say outdated "$1"
  done | sort -u
}

# Whether a dpkg run was interrupted, or a run of ours that blocks service starts while it works.
was_cut() {
  [ -n "$(dpkg --audit)$(ls /var/lib/dpkg/updates)" ] ||
    printf '#!/bin/sh\nexit 101\n' | cmp -s - /usr/sbin/policy-rc.d
}

free_space() { say free_kb "$(df -Pk "$1" | awk 'NR == 2 {print $4}') $1"; }

# Fetches the current package lists without touching those of the machine. It starts from hard links
# to them, so that only the differences are downloaded.
changes() {
  work=$(mktemp -d -p /var/tmp) || return
  trap 'rm -rf "$work"' EXIT
  mkdir -p "$work/cache/archives/partial"
  cp -al /var/lib/apt/lists "$work/lists" || mkdir -p "$work/lists/partial"
  set -- -o "Dir::State::lists=$work/lists" -o "Dir::Cache=$work/cache" -o APT::Sandbox::User=root
  timeout 60 apt-get "$@" -q update >"$work/said" 2>&1 ||
    echo "E: apt-get update ended with status $?" >>"$work/said"
  error=$(grep -E '^(E:|W: (Failed|GPG|An error))' "$work/said" | head -n 2)
  [ -z "$error" ] || say source_error "$error"
  names=$(installed | sed -n 's/^installed=\([^ ]*\) .*/\1/p' | grep -v '^pgmahout')
  order="--allow-change-held-packages --only-upgrade install $names"
  [ "$scope" != system ] || order='--with-new-pkgs upgrade'
  # shellcheck disable=SC2086 # the words must be split
  apt-get "$@" --simulate --no-install-recommends $order >"$work/said" 2>&1 ||
    say apt_error "$(grep '^E:' "$work/said" | head -n 2)"
  sed -n 's/^\(Inst\|Remv\) /change=\1 /p' "$work/said"
  changed=$(sed -n 's/^Inst \([^ ]*\) .*/\1/p' "$work/said")
  # shellcheck disable=SC2086
  [ -z "$changed" ] || apt-cache "$@" show --no-all-versions $changed |
    awk '/^Size: / {bytes += $2} /^Installed-Size: / {kb += $2}
      END {printf "needs_kb=%d\n", kb + bytes / 1024}'
}

main() {
  if command -v dpkg-query >/dev/null; then
    say manager apt
    was_cut && say interrupted yes
    installed
    say marker "$(cat /var/cache/pgmahout/package.sha256)"
    service postgresql "$2"
    service arbiter "$3"
    service pgmahout "$4"
    service pgmahout "$5"
    [ "$proxy" = - ] || service haproxy "$proxy"
    [ "$pooler" = - ] || service pgbouncer "$pooler"
    free_space /usr
    free_space /var/cache/apt
    changes
  elif command -v dnf >/dev/null; then
    say manager dnf
  fi
  say end yes
}

main "$@" </dev/null 2>/dev/null
