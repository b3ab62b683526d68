"""The parts of scripts/check: a table of shards, and a loop over it."""
