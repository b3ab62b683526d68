#!/bin/sh
# Fails if the host has the file "sick".
. ./lib/host.sh
[ ! -e sick ]
