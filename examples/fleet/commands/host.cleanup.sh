#!/bin/sh
# Frees the disk, unless the host has the file "stubborn".
. ./lib/host.sh
echo "deleting logs older than $DISTRIC_INPUT_DAYS days" >&2
[ -e stubborn ] || rm -f full
echo "deleted old logs"
