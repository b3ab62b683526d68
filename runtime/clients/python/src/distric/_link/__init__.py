"""The connection process of a worker. No code of the application can block it."""
