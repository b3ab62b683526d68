#!/bin/sh
# Starts a node with the commands on free ports, sends it an alert, and checks the result.
set -eu

case ${DISTRIC_COMMAND:=distric} in
  *.jar) set -- java -jar "$DISTRIC_COMMAND" ;;
  *) set -- "$DISTRIC_COMMAND" ;;
esac
folder=$(mktemp -d)
"$@" dev --catalog catalog --insecure --http-port 0 --data "$folder/data" --set execute.commandsDir=commands \
  >"$folder/log" 2>&1 &
node=$!
trap 'kill $node 2>/dev/null && wait $node || :; rm -rf "$folder"' EXIT
trap 'exit 130' INT TERM

fail() {
  cat "$folder/log" >&2
  echo "the workflow on a node: $1" >&2
  exit 1
}

# The node writes its addresses to this file when it is ready.
seconds=0
until [ -s "$folder/data/node.json" ]; do
  kill -0 $node 2>/dev/null || fail "the node did not start. Put distric on the PATH, or set DISTRIC_COMMAND"
  [ $((seconds += 1)) -le 120 ] || fail "the node was not ready within two minutes"
  sleep 1
done
address=$(sed -n 's/.*"http" *: *"\([^"]*\)".*/\1/p' "$folder/data/node.json")

result=$("$@" message send --url "http://$address" --wait '{"alert": "DiskFull", "path": "/"}') || :
echo "$result" | grep -Eq '"full" *: *(true|false)' || fail "expected the field full, but got $result"
echo "the workflow on a node: passed"
