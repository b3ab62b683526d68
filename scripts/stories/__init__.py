"""Random stories on the nodes of a release, for the logs in qa/released/logs."""
