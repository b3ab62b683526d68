"""Raises IncompleteError for an answer that lacks a part of the result."""

from collections.abc import Mapping, Sequence
from typing import Any

from .._errors import IncompleteError
from ..models import BulkAction

_TIMED_OUT = "DC-7006"

#: The message and the code of an error.
_Lack = tuple[str, str | None]


def check_receipt(receipt: Mapping[str, Any], awaits_results: bool) -> None:
    """Requires that the wait for the results or for the signal of a message has succeeded."""
    if lack := _lack(receipt, awaits_results):
        raise IncompleteError(*lack, receipt)


def check_signal(instance: Mapping[str, Any]) -> None:
    """Requires that an instance has used the signal, if the call has waited for that."""
    if lack := _lack_of_signal(instance):
        raise IncompleteError(*lack, instance)


def check_cancelled(instance: Mapping[str, Any]) -> None:
    """Requires that a cancellation has not made a dead letter of its instance."""
    if instance.get("status") == "failed":
        id = instance["workflow_instance_id"]
        message = f"instance {id} has failed instead, and is a dead letter"
        raise IncompleteError(message, (instance.get("error") or {}).get("code"), instance)


def check_batch(items: Sequence[Mapping[str, Any]], awaits_results: bool) -> None:
    """Requires that no message was refused, and that each wait has succeeded."""
    for index, item in enumerate(items):
        if lack := _lack(item, awaits_results):
            error = IncompleteError(f"message {index} of the batch: {lack[0]}", lack[1], items)
            outcomes = (it.get("error", {}).get("outcome") for it in items)
            error.outcome_unknown = "unknown" in outcomes
            raise error


def check_changes(results: Sequence[Mapping[str, Any]]) -> None:
    """Requires that the change of no instance was refused."""
    if refused := [it for it in results if it.get("error")]:
        first, error = refused[0], refused[0]["error"]
        things = "dead letters" if "id" in first else "instances"
        id = first.get("id") or first["workflow_instance_id"]
        message = f"refused {things}: {len(refused)}; the first is {id}: {error['message']}"
        raise IncompleteError(message, error["code"], results)


def check_action(action: BulkAction) -> None:
    """Requires that an action has changed all its instances. A dry run only has to complete."""
    refused, letters = action["refused"], action.get("dead_letters", 0)
    undoing = action.get("undoing", 0)
    if action["status"] == "completed" and (action["dry_run"] or refused + letters + undoing == 0):
        return
    why = f"; {action['message']}" if "message" in action else ""
    message = (
        f"bulk action {action['bulk_action_id']} is {action['status']}: {action['done']} done,"
        f" {refused} refused, {letters} dead letters, {undoing} undoing{why}"
    )
    raise IncompleteError(message, next((it["code"] for it in action["refusals"]), None), action)


def _lack(receipt: Mapping[str, Any], awaits_results: bool) -> _Lack | None:
    if error := receipt.get("error"):
        return f"refused with {error['code']}: {error['detail']}", error["code"]
    if awaits_results:
        return _lack_of_actions(receipt) or _lack_of_results(receipt)
    return _lack_of_signal(receipt)


def _lack_of_actions(receipt: Mapping[str, Any]) -> _Lack | None:
    """A cancellation that finds no instance has its result."""
    for action in (*receipt.get("signals", ()), *receipt.get("cancellations", ())):
        is_refused = action["status"] == "refused" or action.get("refused", 0) > 0
        if is_refused or ("signal" in action and action["status"] == "unmatched"):
            what = f"signal '{action['signal']}'" if "signal" in action else "cancellation"
            fault = "was refused" if is_refused else "has reached no instance"
            why = f": {action['reason']}" if "reason" in action else ""
            return f"the {what} for workflow '{action['workflow_id']}' {fault}{why}", None
    return None


def _lack_of_results(receipt: Mapping[str, Any]) -> _Lack | None:
    results = {it["workflow_instance_id"]: it for it in receipt.get("results", ())}
    for id, result in results.items():
        if result["status"] != "completed":
            error = result.get("error") or {}
            why = f": {error['message']}" if error else ""
            return f"instance {id} has ended as {result['status']}{why}", error.get("code")
    for id in receipt.get("instances", ()):
        if id not in results:
            return f"instance {id} has no result yet; wait for it again", _TIMED_OUT
    return None


def _lack_of_signal(answer: Mapping[str, Any]) -> _Lack | None:
    outcome = answer.get("wait_outcome", "used")
    if outcome == "used" and answer.get("signal_advice", "done") == "done":
        return None
    message = f"the wait for the signal has ended with '{outcome}'"
    code = _TIMED_OUT if outcome == "timeout" else None
    return f"{message}; follow the signal_advice of the answer", code
