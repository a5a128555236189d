#!/bin/sh
# Runs as the login user. Prints "added", or nothing if the key was already there.
set -eu
umask 077
key=$1
home=$(getent passwd "$(id -un)" | cut -d: -f6)
file=$home/.ssh/authorized_keys
mkdir -p "$home/.ssh"
touch "$file"
blob=$(printf '%s\n' "$key" | cut -d' ' -f1,2)
if ! grep -qF -- "$blob" "$file"; then
  if [ -s "$file" ] && [ -n "$(tail -c 1 "$file")" ]; then echo >>"$file"; fi
  printf '%s\n' "$key" >>"$file"
  echo added
fi
chmod go-w "$home/.ssh" "$file"
if command -v restorecon >/dev/null 2>&1; then restorecon -R "$home/.ssh" >/dev/null 2>&1 || :; fi
