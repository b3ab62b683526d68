"""Workflow instances."""

import builtins
import itertools
import math
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, Literal, TypeVar, overload

from .. import _convert
from .._errors import InstanceFailedError, WaitTimeoutError
from ..models import (
    Instance,
    InstanceCounts,
    InstanceState,
    MoveEffect,
    MoveResult,
    Receipt,
    WorkflowGraph,
    WorkflowSummary,
)
from .filters import label_texts
from .messages import ID_HEADER, id_or_new
from .request import Repeated, Request, json_body, path
from .shared import SharedOutputs
from .transport import Transport
from .whole import check_cancelled, check_changes, check_signal

T = TypeVar("T")

_REQUEST_WAIT_SECONDS_MAX = 25
_POLL_SECONDS_MIN = 0.1


class InstanceHandle:
    """One instance of a workflow. Time-outs are in seconds; None waits without a limit."""

    def __init__(self, transport: Transport, id: str, position: str | None = None) -> None:
        self.id = id
        self._transport = transport
        self._path = path("/instances/{}", id)
        #: Of the last change through this handle. Reads show it, also at another coordinator.
        self._position = position
        self._confirmation: dict[str, object] = {}
        #: Of the instances that have started with this one, until the first result or change.
        self._outputs: SharedOutputs | None = None

    def __repr__(self) -> str:
        return f"InstanceHandle({self.id!r})"

    def get(self) -> Instance:
        """Returns the current state."""
        return self._read(None, decimals=False)

    def wait(self, timeout: float | None = None) -> Instance:
        """Returns the instance when it has ended in any way, or raises WaitTimeoutError."""
        return next(filter(None, self._poll(timeout, for_output=False)))

    @overload
    def result(self, *, timeout: float | None = None) -> Any: ...

    @overload
    def result(self, type: type[T], *, timeout: float | None = None) -> T: ...

    def result(self, type: Any = Any, *, timeout: float | None = None) -> Any:
        """Waits for the output, and converts it to `type`, for example a dataclass.

        Raises InstanceFailedError if the instance does not complete.
        """
        converter = _convert.converter(type)
        return output(next(filter(None, self._poll(timeout, for_output=True))), converter)

    def signal(
        self,
        name: str,
        payload: object = None,
        *,
        id: str | None = None,
        wait_state: float | None = None,
        step: str | None = None,
    ) -> Instance:
        """Sends a signal. With an `id`, it is repeated after a lost answer, and has one effect.

        With `step`, the name or `wait_id` of a wait, it is refused unless that wait is open.

        With `wait_state`, waits up to these seconds until the instance has used the signal. The
        answer then has `state`, `wait_outcome`, `signal_advice`, and any `signal_reply` and
        `failed_steps`. If the signal was not used, IncompleteError has this answer.
        """
        request = _signal(f"{self._path}/signals", {}, _fields(name, payload, step), id)
        instance = self._change(_awaiting_state(request, wait_state))
        check_signal(instance)
        return instance

    def cancel(self, reason: str | None = None, *, now: bool = False) -> Instance:
        """Cancels the instance. With `now`, its undo tasks do not run.

        Raises IncompleteError if the instance has become a dead letter at once.
        """
        query = {"reason": reason, "now": now or None, **self._acceptance()}
        instance = self._change(Request("POST", f"{self._path}/cancel", query))
        check_cancelled(instance)
        return instance

    def preview_cancel(self, *, now: bool = False) -> list[MoveEffect]:
        """Returns what `cancel` would undo and leave, and how the instance would end."""
        query = {"now": now or None, "dry_run": True}
        return self._effects(Request("POST", f"{self._path}/cancel", query, repeatable=True))

    def accept_effects(self) -> "InstanceHandle":
        """Returns a handle whose changes may repeat or abandon effects.

        Without it, a change raises the problem DC-3009 if an effect of its preview has
        `needs_acceptance`.
        """
        handle = InstanceHandle(self._transport, self.id, self._position)
        handle._confirmation = {"accept_effects": True}
        return handle

    def accept_unrecorded_effects(self) -> "InstanceHandle":
        """Returns a handle whose retries, repairs and moves are confirmed.

        An instance that has started below engine level 8 can need this, because its effects have
        no record. The refusal without the confirmation names the doubt.
        """
        handle = InstanceHandle(self._transport, self.id, self._position)
        handle._confirmation = {**self._confirmation, "accept_unrecorded_effects": True}
        return handle

    def retry(self, from_step: str | None = None) -> Instance:
        """Continues a failed instance, at its failed tasks or from a step."""
        query = {"from": from_step, **self._confirmation}
        return self._change(Request("POST", f"{self._path}/retry", query))

    def preview_retry(self, from_step: str | None = None) -> list[MoveEffect]:
        """Returns what `retry` would do at once, or raises its refusal. Changes nothing."""
        query = {"from": from_step, **self._confirmation}
        return self._effects(Request("POST", f"{self._path}/retry/dry-run", query, repeatable=True))

    def pause(self, reason: str | None = None) -> Instance:
        """Lets the instance, its loops and its child workflows start nothing until `resume`."""
        query = {"reason": reason}
        return self._change(Request("POST", f"{self._path}/pause", query, repeatable=True))

    def resume(self) -> Instance:
        """Ends the pause of the instance. The answer has `warnings` if another pause applies."""
        return self._change(Request("POST", f"{self._path}/resume", repeatable=True))

    def move(
        self,
        to: int | str = "latest",
        *,
        run: str | Sequence[str] = (),
        retry: bool = False,
        carry: Mapping[str, str] | None = None,
    ) -> Instance:
        """Moves an open or failed instance to another version of its workflow.

        New steps whose place has passed are skipped, unless `run` names them. With `retry`, a
        failed instance also continues. `carry` has an expression for each value that the version
        adds to a loop, such as `{"rounds.balance": "input.balance"}`.
        """
        query = {**_move_query(to, run, carry), "retry": retry or None, **self._confirmation}
        return self._change(Request("POST", f"{self._path}/move", query))

    def preview_move(
        self,
        to: int | str = "latest",
        *,
        run: str | Sequence[str] = (),
        retry: bool = False,
        carry: Mapping[str, str] | None = None,
    ) -> list[MoveEffect]:
        """Returns what `move` would do at once, or raises its refusal. Changes nothing."""
        query = {**_move_query(to, run, carry), "retry": retry or None, "dry_run": True}
        query.update(self._confirmation)
        return self._effects(Request("POST", f"{self._path}/move", query, repeatable=True))

    def skip(self, step: str) -> Instance:
        """Skips a failed step, such as `charge` or `each[3].charge`, and continues the instance."""
        return self._repair({"skip": step})

    def complete(self, step: str, result: object) -> Instance:
        """Gives a failed task or child workflow a result, and continues the instance."""
        return self._repair({"complete": step, "result": result})

    def undo(self) -> Instance:
        """Starts all undos of the failed instance, also those before its point of no return."""
        return self._repair({"undo": True})

    def preview_undo(self) -> list[MoveEffect]:
        """Returns what `undo` would do, or raises its refusal. Changes nothing."""
        return self._preview_repair({"undo": True})

    def preview_skip(self, step: str) -> list[MoveEffect]:
        """Returns what `skip` would do at once, or raises its refusal. Changes nothing."""
        return self._preview_repair({"skip": step})

    def preview_complete(self, step: str, result: object) -> list[MoveEffect]:
        """Returns what `complete` would do at once, or raises its refusal. Changes nothing."""
        return self._preview_repair({"complete": step, "result": result})

    def restart(
        self,
        input: object = None,
        *,
        undo: bool = False,
        keep_detached: bool = False,
        resend_signals: bool = False,
    ) -> "InstanceHandle":
        """Starts an ended instance again, with a whole new input or else with its own.

        Returns the handle of the new instance. With `undo`, it starts only after the effects of
        the failed one are undone. If undo tasks still run after 10 seconds, the call raises the
        problem DC-3008; repeat it to start the new instance. `keep_detached` confirms that
        detached instances stay as they are, although they depend on the changed input.
        With `resend_signals`, the new instance also gets the repeated signals whose effects stand.
        """
        body = _restart(
            input, undo=undo, keep_detached=keep_detached, resend_signals=resend_signals
        )
        new = self._change(Request("POST", f"{self._path}/restart", self._acceptance(), body))
        return InstanceHandle(self._transport, new["workflow_instance_id"], new.get("position"))

    def preview_restart(
        self,
        input: object = None,
        *,
        undo: bool = False,
        keep_detached: bool = False,
        resend_signals: bool = False,
    ) -> list[MoveEffect]:
        """Returns what `restart` would undo, repeat and keep, or raises its refusal."""
        body = _restart(
            input,
            undo=undo,
            keep_detached=keep_detached,
            resend_signals=resend_signals,
            dry_run=True,
        )
        return self._effects(Request("POST", f"{self._path}/restart", body=body, repeatable=True))

    def _acceptance(self) -> dict[str, object]:
        """The part of the confirmation that cancellations and restarts know."""
        return {"accept_effects": self._confirmation.get("accept_effects")}

    def _repair(self, repair: dict[str, object]) -> Instance:
        body = json_body(repair, "repair")
        return self._change(Request("POST", f"{self._path}/repair", self._confirmation, body))

    def _preview_repair(self, repair: dict[str, object]) -> list[MoveEffect]:
        body = json_body({**repair, "dry_run": True}, "repair")
        target = f"{self._path}/repair"
        return self._effects(Request("POST", target, self._confirmation, body, repeatable=True))

    def _effects(self, request: Request) -> list[MoveEffect]:
        return list(self._transport.call(request).get("effects", ()))

    def _read(self, wait: float | None, *, decimals: bool) -> Instance:
        request = Request("GET", self._path, {"position": self._position}, wait=wait)
        instance: Instance = self._transport.call(request, decimals=decimals)
        return instance

    def _change(self, request: Request) -> Instance:
        self._outputs = None
        instance: Instance = self._transport.call(request)
        self._position = instance.get("position") or self._position
        return instance

    def _poll(self, timeout: float | None, *, for_output: bool) -> Iterator[Instance | None]:
        """Makes one request in each step, and yields None while the instance runs.

        With `for_output`, a completed instance may have only its status and its output.
        """
        return self._poll_until(
            time.monotonic() + (math.inf if timeout is None else timeout), for_output
        )

    def _poll_until(self, deadline: float, for_output: bool) -> Iterator[Instance | None]:
        outputs, self._outputs = self._outputs, None
        if for_output and outputs and (completed := outputs.take(self.id, deadline)):
            yield completed | {"status": "completed"}
        while True:
            asked = time.monotonic()
            wait = max(0, min(deadline - asked, _REQUEST_WAIT_SECONDS_MAX))
            instance = self._read(wait, decimals=for_output)
            if instance["completed_at"]:
                yield instance
            elif time.monotonic() >= deadline:
                raise WaitTimeoutError(instance)
            else:
                # A node that stops answers at once.
                time.sleep(max(0, asked + _POLL_SECONDS_MIN - time.monotonic()))
                yield None


def output(instance: Instance, converter: _convert.Converter) -> Any:
    """Returns the output of an instance that has ended."""
    if instance["status"] != "completed":
        raise InstanceFailedError(instance)
    return _convert.within("output", converter, instance["output"])


class Instances:
    """Finds, starts and moves instances."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def list(
        self,
        *,
        workflow: str | None = None,
        status: str | Sequence[str] | None = None,
        rule: str | None = None,
        message: str | None = None,
        business_key: str | None = None,
        labels: Mapping[str, str] | None = None,
        search: str | None = None,
        needs_attention: bool = False,
        paused: bool = False,
        waiting_for: str | None = None,
        error_code: str | None = None,
        end_reason: str | None = None,
        created_from: datetime | None = None,
        created_before: datetime | None = None,
        parent: str | None = None,
        approvals: bool = False,
        stranded_effects: bool = False,
        without: Sequence[
            Literal["needs_attention", "paused", "approvals", "stranded_effects"]
        ] = (),
        with_state: bool = False,
        position: str | None = None,
        page_size: int | None = None,
    ) -> Iterator[Instance]:
        """Yields the instances that meet all conditions. Requests each page when it is needed.

        A flag that is `False` is no condition. `without=["paused"]` selects the other instances.
        """
        query = {
            "workflow": workflow,
            "status": status,
            "rule": rule,
            "message": message,
            "business_key": business_key,
            "label": label_texts(labels or {}),
            "search": search,
            "needs_attention": needs_attention or None,
            "paused": paused or None,
            "waiting_for": waiting_for,
            "error_code": error_code,
            "end_reason": end_reason,
            "created_from": created_from,
            "created_before": created_before,
            "parent": parent,
            "approvals": approvals or None,
            "stranded_effects": stranded_effects or None,
            "with_state": with_state or None,
            "position": position,
            "limit": page_size,
            **{str(flag): False for flag in without},
        }
        pages = self._transport.pages(Request("GET", "/instances", query), "instances")
        return itertools.chain.from_iterable(pages)

    def count(self, workflow: str | None = None) -> InstanceCounts:
        """Returns the numbers of open instances and dead letters."""
        request = Request("GET", "/instance-counts", {"workflow": workflow})
        counts: InstanceCounts = self._transport.call(request)
        return counts

    def workflows(self) -> builtins.list[WorkflowSummary]:
        """Returns all workflows with the counts of their instances."""
        return list(self._transport.call(Request("GET", "/workflow-summaries"))["workflows"])

    def graph(self, workflow: str) -> WorkflowGraph:
        """Returns the steps and inputs of the latest version of a workflow."""
        request = Request("GET", path("/workflows/{}/graph", workflow))
        graph: WorkflowGraph = self._transport.call(request)
        return graph

    def run_schedule(
        self, schedule: str, *, id: str | None = None, planned_at: datetime | None = None
    ) -> Receipt:
        """Starts the workflow of a schedule at once, for the current time or a past one.

        Calls with the same `id` have one effect.
        """
        target, headers = path("/schedules/{}/run", schedule), {ID_HEADER: id_or_new(id)}
        query = {"planned_at": planned_at}
        request = Request("POST", target, query, headers=headers, repeatable=True)
        receipt: Receipt = self._transport.call(request)
        return receipt

    def move_all(
        self,
        workflow: str,
        to: int | str = "latest",
        *,
        run: str | Sequence[str] = (),
        dry_run: bool = False,
        carry: Mapping[str, str] | None = None,
        accept_unrecorded_effects: bool = False,
        accept_effects: bool = False,
    ) -> builtins.list[MoveResult]:
        """Moves the open instances of a workflow. A refused one raises IncompleteError."""
        query = {**_move_query(to, run, carry), "dry_run": dry_run or None}
        query["accept_unrecorded_effects"] = accept_unrecorded_effects or None
        query["accept_effects"] = accept_effects or None
        request = Request("POST", path("/workflows/{}/move", workflow), query, repeatable=True)
        results: list[MoveResult] = []
        while True:
            page = self._transport.call(request)
            results += page["results"]
            if not page["next"]:
                if not dry_run:
                    check_changes(results)
                return results
            # All pages get the same version, also if the workflow changes in between.
            following = {"to": page["workflow_version"], "cursor": page["next"]}
            request = replace(request, query={**query, **following})

    def signal(
        self,
        workflow: str,
        business_key: str,
        name: str,
        payload: object = None,
        *,
        id: str | None = None,
        wait_state: float | None = None,
        step: str | None = None,
    ) -> Instance:
        """Like `InstanceHandle.signal`, for the open instance with this business key."""
        target = path("/workflows/{}/signals", workflow)
        request = _signal(target, {"business_key": business_key}, _fields(name, payload, step), id)
        instance: Instance = self._transport.call(_awaiting_state(request, wait_state))
        check_signal(instance)
        return instance

    def state(
        self, workflow: str, business_key: str, *, position: str | None = None
    ) -> InstanceState:
        """Returns the state of the open instance with this key, or of the newest ended one."""
        query = {"business_key": business_key, "position": position}
        request = Request("GET", path("/workflows/{}/state", workflow), query)
        state: InstanceState = self._transport.call(request)
        return state


def _move_query(
    to: int | str, run: str | Sequence[str], carry: Mapping[str, str] | None
) -> dict[str, object]:
    pairs = Repeated(f"{name}={expression}" for name, expression in (carry or {}).items())
    return {"to": to, "run": run or None, "carry": pairs}


def _restart(input: object, **flags: bool) -> bytes:
    given = {} if input is None else {"input": input}
    return json_body({**given, **{name: True for name in flags if flags[name]}}, "restart")


def _awaiting_state(signal: Request, seconds: float | None) -> Request:
    """A signal that waits always has an id, because its connection can break meanwhile."""
    if seconds is None:
        return signal
    headers = {ID_HEADER: signal.headers[ID_HEADER] or id_or_new(None)}
    return replace(signal, headers=headers, repeatable=True, wait=seconds, wait_for="state")


def _fields(name: str, payload: object, step: str | None) -> dict[str, object]:
    return {"name": name, "payload": payload, **({} if step is None else {"step": step})}


def _signal(
    target: str, query: dict[str, str], fields: dict[str, object], id: str | None
) -> Request:
    body = json_body(fields, "signal")
    return Request("POST", target, query, body, {ID_HEADER: id}, repeatable=id is not None)
