"""Calls the HTTP API."""
