#!/bin/sh
# Runs a command in which the word DEVICE stands for the network device that has an address.
# sudo allows only fixed arguments, and a device can have another name after a reboot.
# usage: on_device ADDRESS COMMAND...
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin
address=$1
shift
device=$(ip -oneline address show to "$address" | awk 'NR == 1 {print $2}')
if [ -z "$device" ]; then
  echo "no network device has this node's address $address" >&2
  exit 2
fi
for word; do
  shift
  [ "$word" != DEVICE ] || word=$device
  set -- "$@" "$word"
done
exec "$@"
