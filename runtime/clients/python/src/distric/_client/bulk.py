"""Actions on all instances that match a filter."""

import builtins
import time
from collections.abc import Callable, Mapping, Sequence
from typing import Literal

from ..models import BulkAction
from .filters import BulkFilter, bulk_json
from .messages import ID_HEADER, id_or_new
from .request import Request, json_body, path
from .transport import Transport
from .whole import check_action

Action = Literal[
    "cancel", "signal", "retry", "restart", "discard", "move", "move_and_retry", "pause", "resume"
]

POLL_SECONDS = 0.2


class BulkActions:
    """Starts, follows and stops actions on many instances."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def start(
        self,
        action: Action,
        where: BulkFilter | None = None,
        *,
        all: bool = False,
        rate: int | None = None,
        dry_run: bool = False,
        id: str | None = None,
        reason: str | None = None,
        now: bool = False,
        name: str | None = None,
        payload: object = None,
        from_step: str | None = None,
        to: int | str | None = None,
        run: str | Sequence[str] = (),
        carry: Mapping[str, str] | None = None,
        accept_unrecorded_effects: bool = False,
        step: str | None = None,
        accept_effects: bool = False,
    ) -> BulkAction:
        """Starts an action, which the cluster runs. Without a condition, it needs `all`.

        `rate` is in instances per second. Calls with the same `id` start one action. `name`,
        `payload` and `step` are those of a signal. The other options are as for one instance.
        """
        fields = {
            "action": action,
            "filter": bulk_json(where) if where else None,
            "all": all or None,
            "rate": rate,
            "dry_run": dry_run or None,
            "reason": reason,
            "now": now or None,
            "name": name,
            "payload": payload,
            "step": step,
            "from": from_step,
            "to": None if to is None else str(to),
            "run": ([run] if isinstance(run, str) else list(run)) or None,
            "carry": dict(carry) if carry else None,
            "accept_unrecorded_effects": accept_unrecorded_effects or None,
            "accept_effects": accept_effects or None,
        }
        body = json_body({key: it for key, it in fields.items() if it is not None}, "action")
        headers = {ID_HEADER: id_or_new(id)}
        return self._call(Request("POST", "/bulk-actions", {}, body, headers, repeatable=True))

    def get(self, id: str, *, position: str | None = None) -> BulkAction:
        """Returns the progress of an action."""
        return self._call(Request("GET", path("/bulk-actions/{}", id), {"position": position}))

    def wait(
        self, action: BulkAction, progress: Callable[[BulkAction], object] | None = None
    ) -> BulkAction:
        """Returns the action when it has ended. `progress` gets the states before.

        Raises IncompleteError unless it has changed each instance as asked, or is a whole dry run.
        """
        id, position = action["bulk_action_id"], action.get("position")
        while not (action := self.get(id, position=position))["ended_at"]:
            if progress:
                progress(action)
            time.sleep(POLL_SECONDS)
        check_action(action)
        return action

    def list(self) -> builtins.list[BulkAction]:
        """Returns the running actions and the last ones that have ended, newest first."""
        return list(self._transport.call(Request("GET", "/bulk-actions"))["bulk_actions"])

    def stop(self, id: str) -> BulkAction:
        """Stops an action after its current step. The changes that it has made stay."""
        return self._call(Request("POST", path("/bulk-actions/{}/stop", id), repeatable=True))

    def _call(self, request: Request) -> BulkAction:
        action: BulkAction = self._transport.call(request)
        return action
