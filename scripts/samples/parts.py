"""The parts of a sample. Each is played for the snapshots, and again for the logs.

A part creates one kind of data, and adds the checks that follow from its story. It leaves nothing
that changes by itself, because the data folder and the backups must have the same work.
"""

from collections.abc import Callable

from samples import endings, keys, letters, partners, waits
from samples.sample import Sample

PARTS: dict[str, Callable[[Sample], None]] = {
    # Engine level 13.
    "erased key": keys.erased_key,
    "used keys": keys.used_keys,
    "ids of messages": keys.message_ids,
    "claimed keys": keys.claimed_keys,
    "windows": keys.windows,
    "unmatched signal": letters.unmatched_signal,
    "unmatched cancellation": letters.unmatched_cancellation,
    "unused signal": letters.unused_signal,
    "start with another input": letters.other_input,
    "invalid input": letters.invalid_input,
    "harmless dead letter": endings.harmless,
    "doubt": endings.doubt,
    "failed undo": endings.failed_undo,
    "failure behind a signal": endings.failure_behind_signal,
    "future failure": endings.future_failure,
    "escalation": endings.escalation,
    "cancellation before its undos": endings.paused_cancellation,
    "failure between the undos of a loop": endings.undos_of_loop,
    "key after an undo": endings.key_after_undo,
    "future key after an undo": endings.future_key_after_undo,
    "timely signal": waits.timely_signal,
    "late signal": waits.late_signal,
    "retried wait": waits.retried_wait,
    "suspended webhook": partners.suspended_webhook,
    "busy server": partners.busy_server,
    "held connection": partners.held_connection,
}
