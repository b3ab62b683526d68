"""The code of scripts/benchmark. It needs Linux, and only the standard library of Python."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


class BenchmarkError(Exception):
    """A measurement cannot go on, or its figures would be wrong."""
