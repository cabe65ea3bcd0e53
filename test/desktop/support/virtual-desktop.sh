#!/bin/sh
# virtual-desktop.sh UNSHARE-OPTIONS COMMAND…: runs a command with its own display, network, mounts and processes.
set -eu
if [ $$ != 1 ]; then
  # `unshare` ignores these signals while it waits. Killing it ends every process in the namespace.
  trap 'kill -KILL $!' INT TERM
  unshare "$1" --kill-child --mount-proc sh "$0" "$@" &
  wait $!
  exit
fi
shift
PATH="$PATH:/usr/sbin:/sbin" ip link set lo up

# Only this network can reach the display's abstract socket, so it needs neither a password nor a number of its own.
ready=$(mktemp -u)
mkfifo "$ready"
Xvfb :99 -displayfd 3 -screen 0 1920x1100x24 -nolisten unix -noreset 3>"$ready" 2>/dev/null &
read -r number <"$ready" || echo 'Xvfb did not start.' >&2
rm "$ready"
[ -n "$number" ]
trap 'kill $!; wait' EXIT

# This shell inherits and reaps the processes of killed apps, so their CPU time is counted.
DISPLAY=:$number "$@"
