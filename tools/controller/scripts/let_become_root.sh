#!/bin/sh
# Runs as root. sudo ignores files with a dot in the name, so a half-written file never applies.
set -eu
umask 077
draft=$(mktemp /etc/sudoers.d/.pgmahout.XXXXXX)
trap 'rm -f "$draft"' EXIT
cat >"$draft" <<END
# Written by pgmahout bootstrap: Ansible logs in as this user.
$1 ALL=(ALL:ALL) NOPASSWD: ALL
END
# sudo-rs never asks for a terminal, and rejects the line.
no_terminal="Defaults:$1 !requiretty"
if echo "$no_terminal" | visudo -cqf - >/dev/null 2>&1; then echo "$no_terminal" >>"$draft"; fi
chmod 0440 "$draft"
visudo -cqf "$draft"
mv "$draft" /etc/sudoers.d/90-pgmahout-login
