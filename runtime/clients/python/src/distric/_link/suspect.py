"""Finds out whether a report is too large for the path to a coordinator."""

from dataclasses import dataclass

from . import protocol
from .backlog import Entry

#: The time within which a stream must break after the report, for the report to be the cause.
BREAK_SECONDS_MAX = 2
# A stream must first last this long without the report. An unstable network also breaks it then.
_QUIET_SECONDS = (0, 0.5, 1, 2)
_OTHER_BYTES_MAX = 16 * 1024


@dataclass(slots=True)
class Suspect:
    """A large report that was the only one on its way when a stream broke."""

    entry: Entry
    #: How many more streams it has broken since, without a gap.
    breaks: int
    #: The bytes of other reports that the next stream can still carry before this one.
    room: int = _OTHER_BYTES_MAX

    @property
    def is_too_large(self) -> bool:
        return self.breaks == len(_QUIET_SECONDS)

    def is_due(self, stream_seconds: float) -> bool:
        return stream_seconds >= _QUIET_SECONDS[self.breaks]


def replace_by_failure(entry: Entry, address: str) -> None:
    """Replaces the outcome of a report that cannot pass. Its log stays."""
    message = (
        f"the task has run, but its report of {entry.size} bytes does not reach the coordinator at"
        f" {address}: the stream breaks each time. Probably a proxy limits the size of a request."
        " Remove the limit (nginx: client_max_body_size 0), or return a smaller result"
    )
    entry.report.failed.CopyFrom(protocol.Failure(code="result_too_large", message=message))
    entry.size = entry.report.ByteSize()
