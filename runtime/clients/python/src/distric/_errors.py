"""The errors of the client and the worker."""

from collections.abc import Mapping
from typing import Any, Literal

from .models import Instance, Problem

ProblemKind = Literal["invalid", "not_allowed", "not_found", "conflict", "unavailable", "internal"]

_KINDS: dict[int, ProblemKind] = {
    401: "not_allowed",
    403: "not_allowed",
    404: "not_found",
    409: "conflict",
    412: "conflict",
    429: "unavailable",
    503: "unavailable",
}


class DistricError(Exception):
    """A call has failed. `outcome_unknown` says whether it may have had its effect."""

    code: str | None = None
    outcome_unknown = False


class InvalidRequestError(DistricError, ValueError):
    """An argument or setting is unusable, and nothing was sent."""

    code = "DC-7001"


class ProblemError(DistricError):
    """A node has refused the request."""

    def __init__(self, problem: Problem) -> None:
        super().__init__(problem)
        self.problem = problem
        self.code = problem["code"]
        self.status = problem["status"]
        self.kind = _KINDS.get(self.status, "invalid" if self.status < 500 else "internal")

    def __str__(self) -> str:
        return f"{self.code}: {self.problem['detail']}"


class UnreachableError(DistricError):
    """No node has answered. `status` is that of another server's answer, or 0."""

    code = "DC-7002"

    def __init__(self, message: str, status: int = 0) -> None:
        super().__init__(message)
        self.status = status


class InstanceFailedError(DistricError):
    """The instance has failed or was cancelled. `code` is that of its error, such as `timeout`."""

    def __init__(self, instance: Instance) -> None:
        super().__init__(instance)
        self.instance = instance
        self.code = instance["error"]["code"] if instance["error"] else None

    def __str__(self) -> str:
        error = self.instance["error"]
        return _state(self.instance) + (f": {error['code']}: {error['message']}" if error else "")


class WaitTimeoutError(DistricError):
    """The instance has not ended in time. It continues."""

    code = "DC-7006"

    def __init__(self, instance: Instance) -> None:
        super().__init__(instance)
        self.instance = instance

    def __str__(self) -> str:
        why = f"distric instance why {self.instance['workflow_instance_id']}"
        reason = self.instance.get("reason")
        cause = f": {reason['message']}" if reason else ""
        return f"{_state(self.instance)} after the time-out{cause}; wait again, or ask '{why}'"


class IncompleteError(DistricError):
    """The answer lacks a part of the result that the call asked for.

    `answer` is the value that the call would have returned. Its other parts have had their effect.
    `code` is that of the first refusal or failure, or DC-7006 after a time-out.
    """

    def __init__(self, message: str, code: str | None, answer: Any) -> None:
        super().__init__(message, code, answer)
        self.code = code
        self.answer = answer

    def __str__(self) -> str:
        return str(self.args[0])


class WorkerError(DistricError):
    """The worker cannot continue, for example because the coordinators refuse its key."""


class TaskError(Exception):
    """A task raises this error to fail with a code that workflows can handle.

    The failure is final unless it is `retryable`. `retry_after` is the shortest wait before the
    next attempt, in seconds. Workflows can read the fields of `details`. A final failure with
    your own code is a refusal, which runs the block `on refusal` of the task.
    """

    def __init__(
        self,
        code: str,
        message: str,
        retryable: bool = False,
        retry_after: float = 0,
        details: Mapping[str, object] | None = None,
    ) -> None:
        super().__init__(code, message)
        self.code = code
        self.message = message
        self.retryable = retryable
        self.retry_after = retry_after
        self.details = details

    def __str__(self) -> str:
        return f"{self.code}: {self.message}"


class TaskCancelled(BaseException):
    """The attempt was cancelled. Like asyncio.CancelledError, it passes `except Exception`."""


def _state(instance: Instance) -> str:
    return (
        f"instance {instance['workflow_instance_id']} of '{instance['workflow_id']}'"
        f" is {instance['status']}"
    )
