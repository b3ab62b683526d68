"""The version of DistriC, as Python writes it. scripts/version sets it."""

__version__ = "2.2.1.dev0"
