#!/bin/sh
# boot.sh SCRATCH PACKAGE: the first process of a throwaway system (throwaway-system.ts). Runs until its input closes.
set -eu
if [ $$ != 1 ]; then
  echo 'This script must run in its own namespaces.' >&2
  exit 1
fi
layers=$1/layers
mkdir "$layers"
mount -t tmpfs none "$layers"
for folder in usr etc var; do
  mkdir "$layers/$folder" "$layers/$folder.work"
  mount -t overlay none -o "lowerdir=/$folder,upperdir=$layers/$folder,workdir=$layers/$folder.work" "/$folder"
done
install "$(dirname "$0")/login.sh" /usr/bin/test-login
cd /
for folder in /run /home /dev/shm; do mount -t tmpfs none $folder; done
dpkg --install "$2" >&2
mount -t tmpfs none /tmp
install -d -m 1777 /tmp/.X11-unix
echo ready
read -r _ || true
