#!/bin/sh
# The task host.disk. Each parameter is a variable; always write it in double quotes.
set -eu

# Standard error is the log of the task.
echo "measuring $DISTRIC_INPUT_PATH" >&2

# If df fails, the script exits with its code, and the task fails with exit_1.
table=$(df -P -- "$DISTRIC_INPUT_PATH")

# Standard output is the result. Workflows read this one as result.json.percent.
printf '%s\n' "$table" | awk 'NR == 2 { printf "{\"percent\": %d}\n", $5 }'
