"""The parts, in the order in which they run. Those with goals come first."""

from benchmarks.parts import (
    availability,
    backups,
    cluster_decisions,
    decisions,
    engines,
    five,
    large_state,
    libraries,
    lost_worker,
    matching,
    messages,
    namespaces,
    overload,
    replication,
    rule_changes,
    waiting,
    workers,
    workflows,
)

USUAL = (
    decisions.PART,
    cluster_decisions.PART,
    workflows.PART,
    lost_worker.PART,
    replication.PART,
    engines.PART,
    messages.PART,
    matching.PART,
    libraries.PART,
    large_state.PART,
    waiting.PART,
    rule_changes.PART,
    overload.PART,
    workers.PART,
    five.PART,
    namespaces.PART,
    backups.PART,
)
PARTS = {part.name: part for part in (*USUAL, availability.PART)}
