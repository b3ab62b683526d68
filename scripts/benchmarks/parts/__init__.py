"""The parts, in the order in which they run. Those with goals come first."""

from benchmarks.parts import (
    agent,
    availability,
    cluster_decisions,
    commits,
    decisions,
    engines,
    five,
    libraries,
    matching,
    messages,
    namespaces,
    overload,
    real_work,
    regression,
    remembered,
    replication,
    rolling_restart,
    rule_changes,
    saga,
    waiting,
    workers,
    workflows,
)

OVERLOAD = (overload.NODE_PART, overload.CLUSTER_PART, rolling_restart.PART)
RATIOS = (
    decisions.PART,
    cluster_decisions.PART,
    saga.ORDERS_PART,
    saga.MEMORY_PART,
    saga.RESTART_PART,
)
REPEATED = (messages.PART, matching.PART, commits.PART, workers.PART, five.PART, rule_changes.PART)
"""These parts measure one product. With a baseline, they run once more."""
README = (
    decisions.PART,
    cluster_decisions.PART,
    real_work.PART,
    engines.PART,
    messages.PART,
    matching.PART,
)
USUAL = (
    decisions.PART,
    *RATIOS,
    workflows.PART,
    real_work.PART,
    regression.PART,
    replication.PART,
    engines.PART,
    messages.PART,
    matching.PART,
    libraries.PART,
    waiting.PART,
    remembered.PART,
    rule_changes.PART,
    *OVERLOAD,
    workers.PART,
    commits.PART,
    five.PART,
    namespaces.PART,
)
PARTS = {part.name: part for part in (*USUAL, agent.PART, availability.PART)}
GROUPS = {"overload": OVERLOAD, "ratios": RATIOS, "readme": README, "requirements": REPEATED}
"""Names for several parts."""
