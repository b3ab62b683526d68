"""The answers of the HTTP API. tools/generate.py writes this file from openapi.json."""

# ruff: noqa
# fmt: off
from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING, Any, Literal, TypedDict

if TYPE_CHECKING:
    from typing_extensions import NotRequired


class AwaitedSignal(TypedDict):
    name: str
    task_definition_id: str
    wait_id: NotRequired[str]
    show: NotRequired[dict[str, Any]]
    roles: list[str]
    allow_signal: NotRequired[list[list[str]]]
    separate_from: NotRequired[list[str]]
    payload: dict[str, Any]
    rejection_needs: NotRequired[list[str]]
    since: str
    until: str | None


class BatchItem(TypedDict):
    index: int
    status: Literal['accepted', 'replied', 'unmatched', 'refused']
    reply: NotRequired[dict[str, Any]]
    message_id: NotRequired[str]
    duplicate: NotRequired[bool]
    catalog_version: NotRequired[int]
    matched: NotRequired[list[str]]
    instances: NotRequired[list[str]]
    signals: NotRequired[list[SignalReceipt]]
    cancellations: NotRequired[list[CancellationReceipt]]
    partition: NotRequired[int]
    position: NotRequired[str | None]
    results: NotRequired[list[Result]]
    error: NotRequired[Problem]


class BulkAction(TypedDict):
    position: NotRequired[str]
    bulk_action_id: str
    action: Literal['cancel', 'signal', 'retry', 'restart', 'discard', 'move', 'move_and_retry', 'pause', 'resume', 'erase']
    filter: dict[str, Any]
    erasure: NotRequired[Erasure]
    dry_run: bool
    rate: int
    status: Literal['running', 'completed', 'stopped', 'failed']
    message: NotRequired[str]
    created_by: str
    stopped_by: NotRequired[str]
    created_at: str
    ended_at: str | None
    total: NotRequired[int]
    done: int
    dead_letters: NotRequired[int]
    undoing: NotRequired[int]
    unchanged: int
    refused: int
    unknown: list[str]
    refusals: list[BulkRefusal]
    effects: list[BulkEffect]
    warnings: NotRequired[list[str]]


class BulkEffect(TypedDict):
    kind: str
    step: NotRequired[str]
    detail: NotRequired[str]
    needs_acceptance: NotRequired[bool]
    count: int
    examples: list[str]


class BulkRefusal(TypedDict):
    code: str
    message: str
    count: int
    examples: list[str]


class CancellationReceipt(TypedDict):
    workflow_id: str
    status: Literal['delivered', 'delivering', 'unmatched', 'refused']
    reached: int
    refused: int
    reason: NotRequired[str]


class CatalogOutcome(TypedDict):
    proposal: NotRequired[Proposal]
    catalog_version: int
    dry_run: bool
    upgraded: NotRequired[bool]
    open: NotRequired[int]
    entries: NotRequired[list[UpgradeEntry]]
    counts: ChangeCounts
    changes: list[ItemChange]
    diagnostics: NotRequired[list[Diagnostic]]
    warnings: NotRequired[list[str]]


class ChangeCounts(TypedDict):
    created: NotRequired[int]
    updated: NotRequired[int]
    deleted: NotRequired[int]
    unchanged: NotRequired[int]


class ChartNode(TypedDict):
    kind: str
    label: str
    after: list[int]
    parent: NotRequired[str]
    within: NotRequired[int]
    detail: NotRequired[str]
    optional: NotRequired[bool]


class ConditionFault(TypedDict):
    task_definition_id: str
    kind: Literal['missing_value', 'wrong_type']
    message: str


class DeadLetter(TypedDict):
    workflow_instance_id: str
    workflow_id: str
    workflow_version: int
    business_key: NotRequired[str]
    kind: NotRequired[str]
    task_definition_id: str
    innermost_step: NotRequired[str]
    error: Failure
    end_reason: NotRequired[EndReason]
    created_at: str
    failed_at: str


class DeadLetterCause(TypedDict):
    workflow_id: str
    kind: NotRequired[str]
    task_definition_id: str
    error_code: str
    count: int
    error_kind: NotRequired[str]
    first_failed_at: str
    last_failed_at: str
    workflow_instance_id: str
    cause: NotRequired[str]
    note: NotRequired[str]
    advice: NotRequired[str]
    advice_kind: NotRequired[str]
    message: str


class DeadRequest(TypedDict):
    id: str
    kind: str
    failed_at: str
    error: Failure
    deliverable: bool
    client: NotRequired[str]
    message_id: NotRequired[str]
    rule_id: NotRequired[str]
    workflow_id: NotRequired[str]
    business_key: NotRequired[str]
    workflow_instance_id: NotRequired[str]
    signal: NotRequired[str]
    labels: NotRequired[dict[str, str]]
    origin: NotRequired[str]
    unlisted: NotRequired[int]
    size: NotRequired[int]
    payload: NotRequired[Any]
    message: NotRequired[Any]
    text: NotRequired[str]
    base64: NotRequired[str]
    content_type: NotRequired[str]
    headers: NotRequired[dict[str, str]]


class DeadRequestResult(TypedDict):
    id: str
    status: Literal['done', 'possible', 'refused']
    error: NotRequired[Failure]


class Diagnostic(TypedDict):
    code: str
    severity: Literal['error', 'warning', 'hint']
    message: str
    file: str
    line: int
    column: int
    pointer: str
    hint: str


class EndReason(TypedDict):
    kind: str
    name: str
    accident: bool


class Erasure(TypedDict):
    selector: Literal['label', 'business_key', 'message', 'subject']
    name: NotRequired[str]
    cancel: bool
    stage: Literal['searching', 'cancelling', 'hiding', 'purging', 'purged']
    found: dict[str, int]
    not_erased: list[ErasureRemainder]
    waiting_for: list[str]


class ErasureRemainder(TypedDict):
    kind: str
    message: str
    count: int
    examples: list[str]


class Explanations(TypedDict):
    rules: NotRequired[list[RuleExplanation]]
    near_misses: NotRequired[list[str]]
    error: NotRequired[str]


class Failure(TypedDict):
    code: str
    message: str
    cause: NotRequired[str]
    note: NotRequired[str]
    advice: NotRequired[str]
    advice_kind: NotRequired[str]
    status: NotRequired[Any]
    body: NotRequired[Any]


class GraphStep(TypedDict):
    task_definition_id: str
    task_type: str
    part: Literal['main', 'undo', 'on_failure']
    after: list[str]
    conditions: NotRequired[list[str]]
    undo: NotRequired[str]
    elements: NotRequired[int]
    elements_completed: NotRequired[int]
    input: NotRequired[Any]


class Instance(TypedDict):
    effects: NotRequired[list[MoveEffect]]
    already_started: NotRequired[bool]
    position: NotRequired[str]
    workflow_instance_id: str
    workflow_id: str
    workflow_version: int
    status: Literal['pending', 'running', 'completed', 'failed', 'compensating', 'compensated', 'cancelled']
    message_id: str
    rule_id: str
    parent_instance_id: NotRequired[str]
    parent_task: NotRequired[str]
    violations: NotRequired[list[InstanceViolationsItem]]
    condition_faults: NotRequired[list[ConditionFault]]
    sender: NotRequired[str | None]
    affinity: NotRequired[str | None]
    business_key: NotRequired[str]
    labels: NotRequired[dict[str, str]]
    planned_at: NotRequired[str]
    starts_at: NotRequired[str]
    reason: NotRequired[Reason]
    latest_workflow_version: NotRequired[int]
    workflow_title: NotRequired[str]
    parent_input: NotRequired[Any]
    parent_state: NotRequired[dict[str, Any]]
    state: NotRequired[dict[str, Any]]
    state_error: NotRequired[str]
    wait_outcome: NotRequired[Literal['used', 'unused', 'interrupted', 'timeout', 'pending', 'no_state']]
    signal_advice: NotRequired[Literal['done', 'wait', 'resend_same_id', 'resend_new_id', 'check_effects']]
    failed_steps: NotRequired[list[str]]
    signal_reply: NotRequired[dict[str, Any]]
    signal_reply_error: NotRequired[str]
    waiting_for: NotRequired[str]
    paused: NotRequired[InstancePause]
    awaited_signals: NotRequired[list[AwaitedSignal]]
    waiting_signal_count: NotRequired[int]
    waiting_signals: NotRequired[list[WaitingSignal]]
    input: Any
    output: Any
    error: Failure | None
    end_reason: NotRequired[EndReason]
    troubles: NotRequired[list[Trouble]]
    created_at: str
    completed_at: str | None
    tasks: list[Task]
    standing_effects: NotRequired[StandingEffects]
    uncounted_effects: NotRequired[StandingEffects]
    stranded_effects: NotRequired[StandingEffects]
    later_steps: NotRequired[list[str]]
    nested_waits: NotRequired[NestedWaits]
    past_attempts: NotRequired[list[PastAttempt]]
    warnings: NotRequired[list[str]]


class InstanceCounts(TypedDict):
    total: StatusCounts
    workflows: list[StatusCounts]


class InstancePause(TypedDict):
    kind: Literal['task_type', 'connection', 'schedule', 'workflow', 'instance']
    name: str
    stopped: bool
    reason: NotRequired[str]
    who: NotRequired[str]
    paused_at: NotRequired[str]


class InstanceState(TypedDict):
    workflow_instance_id: str
    workflow_id: str
    business_key: NotRequired[str]
    status: Literal['pending', 'running', 'completed', 'failed', 'compensating', 'compensated', 'cancelled']
    state: NotRequired[dict[str, Any]]
    state_error: NotRequired[str]
    warnings: NotRequired[list[str]]


class InstanceViolationsItem(TypedDict):
    pointer: str
    reason: str


class ItemChange(TypedDict):
    kind: str
    id: str
    change: str
    version: int


class LiveTable(TypedDict):
    name: str
    key: list[str]
    by: NotRequired[Literal['prefix', 'network', 'range']]
    columns: NotRequired[dict[str, str]]
    read_columns: NotRequired[list[str]]
    declared: bool
    rows: int
    bytes: int


class LogLine(TypedDict):
    time: str
    level: Literal['debug', 'info', 'warn', 'error']
    text: str


MoveEffect = TypedDict("MoveEffect", {
    "kind": "Literal['input', 'parameters', 'violation', 'key', 'timer', 'fire', 'skip', 'start', 'complete', 'fail', 'cancel', 'undo', 'remain', 'carry', 'missing', 'forget', 'doubt', 'repeat', 'compensate', 'keep', 'outdated', 'end', 'more', 'uncounted', 'withheld', 'refusal', 'futile', 'abandon', 'resend', 'reset', 'unfit', 'trouble']",
    "step": "NotRequired[str]",
    "detail": "NotRequired[str]",
    "needs_acceptance": "NotRequired[bool]",
    "certain": "NotRequired[bool]",
    "from": "NotRequired[str]",
    "to": "NotRequired[str]",
})


class MoveResult(TypedDict):
    workflow_instance_id: str
    from_version: int
    status: Literal['done', 'possible', 'unchanged', 'refused']
    effects: NotRequired[list[MoveEffect]]
    error: NotRequired[Failure]


class NestedWait(TypedDict):
    step: str
    workflow_instance_id: str
    task_definition_id: str
    waiting_for: str


class NestedWaits(TypedDict):
    listed: list[NestedWait]
    more: int


class OperationResult(TypedDict):
    workflow_instance_id: str
    status: Literal['done', 'possible', 'refused']
    effects: NotRequired[list[MoveEffect]]
    warnings: NotRequired[list[str]]
    error: NotRequired[Failure]


class PastAttempt(TypedDict):
    task_definition_id: str
    attempt: int
    assigned_worker: str
    started_at: str
    completed_at: str
    error: Failure
    log: NotRequired[list[LogLine]]
    log_dropped: NotRequired[int]


class Pause(TypedDict):
    position: NotRequired[str]
    warnings: NotRequired[list[str]]
    kind: Literal['task_type', 'connection', 'schedule', 'workflow', 'instance']
    name: str
    reason: str
    who: str
    paused_at: str
    complete: bool


class Problem(TypedDict):
    type: str
    title: str
    status: int
    detail: str
    code: str
    instance: str
    pointer: NotRequired[str]
    retry_after: NotRequired[int]
    outcome: NotRequired[str]
    confirm_with: NotRequired[str]
    diagnostics: NotRequired[list[Diagnostic]]
    diagnostics_left_out: NotRequired[int]


Proposal = TypedDict("Proposal", {
    "proposal_id": "int",
    "kind": "Literal['edit', 'rollback', 'end_of_approval']",
    "status": "Literal['open', 'approved', 'rejected', 'withdrawn', 'replaced', 'expired']",
    "who": "str",
    "from": "str",
    "what": "str",
    "catalog_version": "int",
    "created_at": "str",
    "expires_at": "str",
    "decided_by": "NotRequired[str]",
    "decided_at": "NotRequired[str]",
    "comment": "NotRequired[str]",
    "outdated": "NotRequired[list[str]]",
    "items": "NotRequired[list[ProposedItem]]",
    "before_source": "NotRequired[str]",
    "after_source": "NotRequired[str]",
    "before": "NotRequired[dict[str, Any]]",
    "after": "NotRequired[dict[str, Any]]",
    "descriptors": "NotRequired[dict[str, Literal['added', 'changed', 'removed']]]",
})


class ProposedItem(TypedDict):
    kind: str
    id: str
    deleted: bool


class Reason(TypedDict):
    kind: Literal['undo_failed', 'failed', 'no_worker', 'failing', 'paused', 'queued', 'running', 'waiting']
    message: str
    needs_attention: bool
    workflow_instance_id: str
    task_definition_id: NotRequired[str]


class Receipt(TypedDict):
    message_id: str
    status: Literal['accepted', 'replied', 'unmatched']
    reply: NotRequired[dict[str, Any]]
    duplicate: bool
    catalog_version: int
    matched: list[str]
    instances: list[str]
    starts: NotRequired[list[ReceiptStartsItem]]
    signals: NotRequired[list[SignalReceipt]]
    cancellations: NotRequired[list[CancellationReceipt]]
    partition: int
    position: str | None
    violations: NotRequired[list[ReceiptViolationsItem]]
    results: NotRequired[list[Result]]
    wait_outcome: NotRequired[Literal['used', 'unused', 'interrupted', 'timeout', 'pending', 'no_state']]
    signal_advice: NotRequired[Literal['done', 'wait', 'resend_same_id', 'resend_new_id', 'check_effects']]
    failed_steps: NotRequired[list[str]]
    signal_reply: NotRequired[dict[str, Any]]
    signal_reply_error: NotRequired[str]
    state: NotRequired[dict[str, Any]]
    state_error: NotRequired[str]
    explain: NotRequired[Explanations]
    warnings: NotRequired[list[str]]


class ReceiptStartsItem(TypedDict):
    workflow_id: str
    status: Literal['started', 'batched', 'postponed', 'cooldown', 'skipped', 'failed']
    input_differs: NotRequired[bool]
    workflow_instance_id: str


class ReceiptViolationsItem(TypedDict):
    pointer: str
    reason: str
    workflow_id: NotRequired[str]


class Result(TypedDict):
    workflow_instance_id: str
    workflow_id: str
    status: Literal['pending', 'running', 'completed', 'failed', 'compensating', 'compensated', 'cancelled']
    output: Any
    error: Failure | None


class Row(TypedDict):
    key: str
    row: dict[str, Any]
    expires_at: NotRequired[str]


class RuleExplanation(TypedDict):
    rule_id: str
    matched: bool
    outcome: str
    reason: str
    condition: NotRequired[str]
    values: dict[str, Any]
    missing: NotRequired[list[str]]
    shares: NotRequired[list[RuleExplanationSharesItem]]
    title: NotRequired[str]
    shadow: NotRequired[bool]
    clauses: NotRequired[list[RuleExplanationClausesItem]]
    conditions_held: int
    conditions_failed: int
    line: NotRequired[int]
    column: NotRequired[int]


class RuleExplanationClausesItem(TypedDict):
    parts: list[RuleExplanationClausesItemPartsItem]
    prevents: bool


class RuleExplanationClausesItemPartsItem(TypedDict):
    text: str
    value: NotRequired[str]


class RuleExplanationSharesItem(TypedDict):
    score: str
    points: float | Decimal
    total: float | Decimal


class SignalReceipt(TypedDict):
    workflow_id: str
    signal: str
    status: Literal['delivered', 'delivering', 'kept', 'unmatched', 'refused']
    reached: NotRequired[int]
    refused: NotRequired[int]
    workflow_instance_id: str | None
    reason: NotRequired[str]


class StandingEffect(TypedDict):
    step: str
    idempotency_key: NotRequired[str]
    certain: bool
    undo: NotRequired[str]
    undo_error: NotRequired[str]


class StandingEffects(TypedDict):
    listed: list[StandingEffect]
    more: int


class StatusCounts(TypedDict):
    workflow_id: NotRequired[str]
    pending: int
    running: int
    compensating: int
    dead_letters: int


StreamFrame = TypedDict("StreamFrame", {
    "op": "Literal['subscribed', 'event', 'gap', 'error']",
    "id": "str | None",
    "cursor": "NotRequired[str]",
    "type": "NotRequired[str]",
    "subject": "NotRequired[str]",
    "time": "NotRequired[str]",
    "data": "NotRequired[dict[str, Any]]",
    "from": "NotRequired[str]",
    "to": "NotRequired[str]",
    "error": "NotRequired[Problem]",
})


class Task(TypedDict):
    task_instance_id: str
    workflow_instance_id: str
    task_definition_id: str
    task_type: str
    status: Literal['pending', 'running', 'completed', 'failed', 'compensating', 'compensated', 'cancelled', 'skipped']
    assigned_worker: str | None
    answered_by: NotRequired[str]
    started_at: str | None
    completed_at: str | None
    retry_count: int
    attempt: int
    waiting_for: NotRequired[str]
    input: NotRequired[Any]
    result: Any
    error: Failure | None
    log: NotRequired[list[LogLine]]
    log_dropped: NotRequired[int]
    past_attempts: NotRequired[list[PastAttempt]]


class Trouble(TypedDict):
    kind: str
    step: str
    text: str


class UpgradeEntry(TypedDict):
    name: str
    code: NotRequired[str]
    message: str
    remedy: str
    accepted: bool


class WaitingSignal(TypedDict):
    name: str
    sender: str
    received_at: NotRequired[str]
    message_id: NotRequired[str]
    rule_id: NotRequired[str]
    payload: NotRequired[Any]


class WorkflowGraph(TypedDict):
    workflow_id: str
    workflow_version: int
    steps: list[GraphStep]
    chart: NotRequired[list[ChartNode]]
    bodies: dict[str, list[GraphStep]]
    inputs: dict[str, Any]
    input_defaults: dict[str, Any]


class WorkflowSummary(TypedDict):
    workflow_id: str
    title: NotRequired[str]
    workflow_version: NotRequired[int]
    pending: int
    running: int
    compensating: int
    dead_letters: int
