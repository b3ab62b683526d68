#!/bin/sh
# A real command would schedule the reboot, so that it can still report its result.
. ./lib/host.sh
rm -f full stubborn
echo "rebooting in a minute"
