# The commands only pretend. A folder in the worker's TMPDIR stands for its host.
set -eu
host=${TMPDIR:-/tmp}/distric-fleet
mkdir -p "$host"
cd "$host"
basename "$0" .sh >>history
