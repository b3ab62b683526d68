"""The parts, in the order in which they run."""

from benchmarks.parts import availability

PARTS = {part.name: part for part in (availability.PART,)}
