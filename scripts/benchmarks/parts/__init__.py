"""The parts, in the order in which they run. Those with goals come first."""

from benchmarks.parts import (
    availability,
    backups,
    cluster_decisions,
    command_tasks,
    commands,
    commits,
    decisions,
    engines,
    erasure,
    five,
    fleet,
    large_state,
    libraries,
    lost_worker,
    matching,
    messages,
    namespaces,
    overload,
    replication,
    rolling_restart,
    rule_changes,
    vertx,
    waiting,
    workers,
    workflows,
)

OVERLOAD = (overload.NODE_PART, overload.CLUSTER_PART, rolling_restart.PART, overload.OTHERS_PART)
USUAL = (
    decisions.PART,
    cluster_decisions.PART,
    workflows.PART,
    lost_worker.PART,
    replication.PART,
    commands.PART,
    command_tasks.PART,
    engines.PART,
    messages.PART,
    matching.PART,
    libraries.PART,
    vertx.PART,
    large_state.PART,
    waiting.PART,
    rule_changes.PART,
    *OVERLOAD,
    workers.PART,
    fleet.PART,
    commits.PART,
    five.PART,
    namespaces.PART,
    backups.PART,
    erasure.PART,
)
PARTS = {part.name: part for part in (*USUAL, availability.PART)}
GROUPS = {"overload": OVERLOAD}
"""Names for several parts."""
