#!/bin/sh
# Prints the user and its privilege, then runs the script: as root if allowed, else as that user.
printf 'user=%s\n' "$(id -un)"
if [ "$(id -u)" = 0 ]; then
  echo privilege=root
  exec sh -s -- "$@"
elif error=$(sudo -n true 2>&1 </dev/null); then
  echo privilege=sudo
  exec sudo -n sh -s -- "$@"
fi
printf 'privilege=refused\nsudo_error=%s\n' "$(printf %s "$error" | tr '\n' ' ')"
exec sh -s -- "$@"
