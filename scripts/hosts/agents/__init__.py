"""The test of the agent under a real systemd. scripts/agent-test runs it."""
