#!/bin/sh
# Runs as root. sudo ignores files with a dot in the name, so a half-written file never applies.
set -eu
umask 077
draft=$(mktemp /etc/sudoers.d/.pgmahout.XXXXXX)
trap 'rm -f "$draft"' EXIT
cat >"$draft" <<END
# Written by pgmahout bootstrap: Ansible logs in as this user.
$1 ALL=(ALL:ALL) NOPASSWD: ALL
Defaults:$1 !requiretty
END
chmod 0440 "$draft"
visudo -cqf "$draft"
mv "$draft" /etc/sudoers.d/90-pgmahout-login
