"""The test of the Helm chart's procedures and of the compose file. scripts/pods-test runs it."""

from hosts import TOP

LOGS = TOP / "target/pods-logs"
# The deadline of each step. It leaves room for a busy machine.
SECONDS_MAX = 600
