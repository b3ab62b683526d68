"""The version of DistriC, as Python writes it. scripts/version sets it."""

__version__ = "3.0.0.dev0"
