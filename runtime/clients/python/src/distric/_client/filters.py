"""The conditions that select instances and dead letters."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, TypedDict

from .._errors import InvalidRequestError
from .request import Repeated, as_text


class DeadLetterFilter(TypedDict, total=False):
    """The keyword arguments of the lists of dead letters."""

    workflow: str | None
    step: str | None
    error_code: str | None
    #: A kind such as `fail`, a kind and a name such as `step:charge`, or `accident`.
    end_reason: str | None
    business_key: str | None
    search: str | None
    #: A part of the error message, in any case.
    error_text: str | None
    failed_from: datetime | None
    failed_before: datetime | None
    position: str | None


class DeadRequestFilter(TypedDict, total=False):
    """Selects dead letters that are not instances. `kind`: signal, cancellation, start or input."""

    kind: str
    workflow: str
    rule: str
    signal: str
    error_code: str
    business_key: str
    message_id: str
    workflow_instance_id: str
    client: str
    oldest_first: bool


class BulkFilter(TypedDict, total=False):
    """The conditions of `instances.list` and `dead_letters.list`, for a bulk action."""

    workflow: str
    status: str | Sequence[str]
    rule: str
    message: str
    business_key: str
    labels: Mapping[str, str]
    search: str
    needs_attention: bool
    paused: bool
    stranded_effects: bool
    approvals: bool
    waiting_for: str
    error_code: str
    end_reason: str
    created_from: datetime
    created_before: datetime
    parent: str
    step: str
    error_text: str
    failed_from: datetime
    failed_before: datetime


def label_texts(labels: Mapping[str, object]) -> Repeated:
    """Returns each label as NAME:VALUE."""
    for name, value in labels.items():
        if value is None:
            raise InvalidRequestError(f"the label '{name}' is None; give it a value")
    return Repeated(f"{name}:{as_text(value)}" for name, value in labels.items())


def dead_letter_query(conditions: DeadLetterFilter) -> dict[str, object]:
    """Returns the parameters of a list of dead letters."""
    _check_names(conditions, DeadLetterFilter.__annotations__)
    return dict(conditions)


def dead_request_query(conditions: DeadRequestFilter) -> dict[str, object]:
    """Returns the parameters of a list of dead letters that are not instances."""
    _check_names(conditions, DeadRequestFilter.__annotations__)
    return dict(conditions)


def bulk_json(conditions: BulkFilter) -> dict[str, object]:
    """Returns the filter of a bulk action."""
    _check_names(conditions, BulkFilter.__annotations__)
    written: dict[str, object] = {}
    given: Mapping[str, Any] = conditions
    for name, value in given.items():
        # Without the condition, the action would change more instances.
        if value in (None, "", {}, [], ()):
            raise InvalidRequestError(f"the filter '{name}' is empty; give it a value")
        if name == "labels":
            written["label"] = list(label_texts(value))
        else:
            written[name] = value if isinstance(value, bool) else as_text(value)
    return written


def _check_names(given: Mapping[str, object], known: Mapping[str, object]) -> None:
    if unknown := given.keys() - known.keys():
        names = ", ".join(known)
        raise InvalidRequestError(f"there is no filter '{min(unknown)}'; use one of: {names}")
