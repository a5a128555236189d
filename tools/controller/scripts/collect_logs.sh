#!/bin/sh
# Prints what shows why a set-up has failed on this machine, which may not have pgmahout yet.
# The output of cloud-init is left out, because it may hold generated passwords.
LC_ALL=C PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH

show() {
  printf '\n$ %s\n' "$*"
  timeout 3 "$@" </dev/null 2>&1 | tail -n 200
}

show cat /etc/os-release
show uname -a
show date
show free -m
show df -h --local
show ip address
show ip route
show cat /etc/resolv.conf
show ss -Hltnup
show systemctl --failed --no-pager
show journalctl --no-pager --boot --priority=warning --lines=200
show journalctl --no-pager --boot --lines=200 --unit='pgmahout*' --unit='postgresql*' --unit='pgpool*'
show cloud-init status --long
for file in /var/log/apt/term.log /var/log/dnf.log /var/log/postgresql/*.log; do
  [ ! -f "$file" ] || show tail -n 200 "$file"
done
