"""Failed instances, and requests that nothing has used."""

import builtins
import itertools
from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from ..models import DeadLetter, DeadLetterCause, DeadRequest, DeadRequestResult, OperationResult
from .filters import DeadLetterFilter, DeadRequestFilter, dead_letter_query, dead_request_query
from .request import Request, json_body, path
from .transport import Transport
from .whole import check_changes

if TYPE_CHECKING:
    from typing_extensions import Unpack


class DeadLetters:
    """Finds, retries and discards failed instances."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def causes(self, **conditions: "Unpack[DeadLetterFilter]") -> builtins.list[DeadLetterCause]:
        """Groups the dead letters by workflow, step and error code."""
        request = Request("GET", "/dead-letters", dead_letter_query(conditions))
        return list(self._transport.call(request)["causes"])

    def list(
        self, *, page_size: int | None = None, **conditions: "Unpack[DeadLetterFilter]"
    ) -> Iterator[DeadLetter]:
        """Yields the dead letters that meet all conditions, the last failure first."""
        query = {**dead_letter_query(conditions), "limit": page_size}
        pages = self._transport.pages(Request("GET", "/dead-letters/instances", query), "instances")
        return itertools.chain.from_iterable(pages)

    def retry(
        self,
        ids: Sequence[str],
        *,
        accept_unrecorded_effects: bool = False,
        accept_effects: bool = False,
        dry_run: bool = False,
    ) -> builtins.list[OperationResult]:
        """Retries up to 1000 instances. A refused one raises IncompleteError.

        `InstanceHandle` describes the two confirmations. With `dry_run`, nothing changes.
        """
        query = {
            "accept_unrecorded_effects": accept_unrecorded_effects or None,
            "accept_effects": accept_effects or None,
            "dry_run": dry_run or None,
        }
        return self._change("/dead-letters/retry", query, ids)

    def discard(
        self, ids: Sequence[str], *, accept_effects: bool = False, dry_run: bool = False
    ) -> builtins.list[OperationResult]:
        """Removes up to 1000 instances from the dead letters, so that they cannot be retried."""
        query = {"accept_effects": accept_effects or None, "dry_run": dry_run or None}
        return self._change("/dead-letters/discard", query, ids)

    def requests(
        self, *, page_size: int | None = None, **conditions: "Unpack[DeadRequestFilter]"
    ) -> Iterator[DeadRequest]:
        """Yields the signals, cancellations, starts and input that nothing used, newest first."""
        query = {**dead_request_query(conditions), "limit": page_size}
        pages = self._transport.pages(Request("GET", "/dead-letters/requests", query), "requests")
        return itertools.chain.from_iterable(pages)

    def request(self, id: str) -> DeadRequest:
        """Returns one of the `requests` with its whole content."""
        found: DeadRequest = self._transport.call(
            Request("GET", path("/dead-letters/requests/{}", id))
        )
        return found

    def deliver_requests(self, ids: Sequence[str]) -> builtins.list[DeadRequestResult]:
        """Delivers up to 1000 `requests` again. A refused one stays, and raises IncompleteError."""
        return self._change_requests("/dead-letters/requests/deliver", ids)

    def discard_requests(self, ids: Sequence[str]) -> builtins.list[DeadRequestResult]:
        """Removes up to 1000 `requests`. A refused one raises IncompleteError."""
        return self._change_requests("/dead-letters/requests/discard", ids)

    def _change_requests(self, target: str, ids: Sequence[str]) -> builtins.list[DeadRequestResult]:
        request = Request("POST", target, {}, json_body({"ids": ids}, "ids"))
        results: builtins.list[DeadRequestResult] = self._transport.call(request)["results"]
        check_changes(results)
        return results

    def _change(
        self, target: str, query: Mapping[str, object], ids: Sequence[str]
    ) -> builtins.list[OperationResult]:
        request = Request("POST", target, query, json_body({"instances": ids}, "ids"))
        results: builtins.list[OperationResult] = self._transport.call(request)["results"]
        if not query["dry_run"]:
            check_changes(results)
        return results
