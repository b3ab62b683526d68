"""Sends the examples of a manual to a node of its release, and writes down the answers."""
