#!/bin/sh
# Runs the script on standard input as root, or says why it cannot.
[ "$(id -u)" = 0 ] && exec sh -s -- "$@"
error=$(sudo -n true 2>&1 </dev/null) && exec sudo -n sh -s -- "$@"
printf 'sudo_error=%s\n' "$(printf %s "$error" | tr '\n' ' ')"
