#!/bin/sh
# Upgrades the packages. Fails if the host has the file "broken".
. ./lib/host.sh
if [ -e broken ]; then
  echo "a package has unmet dependencies" >&2
  exit 100
fi
echo "12 packages upgraded"
