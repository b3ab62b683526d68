"""The client, as applications see it."""

import functools
import math
import ssl
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from .. import _settings
from .._errors import InvalidRequestError
from ..models import BatchItem, Receipt
from . import messages
from .bulk import BulkActions
from .catalog import Catalog
from .dead_letters import DeadLetters
from .events import EventStream
from .instances import InstanceHandle, Instances
from .pauses import Pauses
from .request import Request, json_body, object_body, path
from .server import Server, trusting
from .shared import SharedStarts
from .tables import Tables
from .transport import Transport
from .whole import check_batch, check_receipt

if TYPE_CHECKING:
    from typing_extensions import Unpack


class Client:
    """Calls the HTTP API. Create one client, and share it between threads.

    `url` names the coordinators. Without arguments, the client reads DISTRIC_URL, DISTRIC_KEY,
    DISTRIC_NAMESPACE and DISTRIC_AUTHORITIES. Without a `namespace`, the key decides it.
    `tls` replaces `authorities`, for example to add a client certificate.
    `timeout` limits one attempt, and `retry_for` the retries of a call, both in seconds. If `key`
    is a function, it is called before each attempt, so that it can renew an access token.
    """

    def __init__(
        self,
        url: str | Sequence[str] | None = None,
        *,
        key: _settings.Key | None = None,
        namespace: str | None = None,
        authorities: _settings.File | None = None,
        tls: ssl.SSLContext | None = None,
        timeout: float = 60,
        retry_for: float = 30,
    ) -> None:
        if not 0 < timeout < math.inf or not retry_for >= 0:
            raise InvalidRequestError("timeout must be above 0 seconds, and retry_for at least 0")
        file = _settings.text(authorities, "DISTRIC_AUTHORITIES")
        context = functools.cache(lambda: tls or trusting(file))
        urls = _settings.items(url, "DISTRIC_URL", "http://127.0.0.1:8080") or [""]
        name = _settings.namespace(namespace)
        servers = [Server(each, _settings.key_source(key), name, context) for each in urls]
        self._transport = Transport(servers, timeout, retry_for)
        self._starts = SharedStarts(self._transport)
        self.instances = Instances(self._transport)
        self.dead_letters = DeadLetters(self._transport)
        self.bulk_actions = BulkActions(self._transport)
        self.pauses = Pauses(self._transport)
        self.tables = Tables(self._transport)
        self.catalog = Catalog(self._transport)

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def close(self) -> None:
        """Closes idle connections."""
        for server in self._transport.servers:
            server.close()

    def send(self, payload: object, **options: "Unpack[messages.MessageOptions]") -> Receipt:
        """Sends a dict or a dataclass. The receipt has the `reply` of the rules, if any."""
        request = messages.request(object_body(payload, "payload"), options)
        receipt: Receipt = self._transport.call(request)
        check_receipt(receipt, options.get("wait") is not None)
        return receipt

    def send_all(
        self, payloads: Iterable[object], **options: "Unpack[messages.MessageOptions]"
    ) -> list[BatchItem]:
        """Sends a batch, and returns its receipts. A refused message raises IncompleteError."""
        items = messages.send_all(self._transport, payloads, options)
        check_batch(items, options.get("wait") is not None)
        return items

    def run(
        self,
        workflow: str,
        input: object = None,
        *,
        id: str | None = None,
        key: str | None = None,
        business_key: str | None = None,
        traceparent: str | None = None,
        tracestate: str | None = None,
    ) -> InstanceHandle:
        """Starts a workflow. Calls with the same `id` start one instance."""
        request = Request(
            "POST",
            path("/workflows/{}/run", workflow),
            {"business_key": business_key},
            object_body({} if input is None else input, "input"),
            {
                messages.ID_HEADER: messages.id_or_new(id),
                "Message-Key": key,
                "traceparent": traceparent or None,
                "tracestate": tracestate or None,
            },
            repeatable=True,
        )
        receipt, outputs = self._starts.start(workflow, request)
        handle = InstanceHandle(self._transport, receipt["instances"][0], receipt.get("position"))
        handle._outputs = outputs
        return handle

    def instance(self, id: str) -> InstanceHandle:
        """Returns the handle of an instance, without a request."""
        return InstanceHandle(self._transport, id)

    def events(
        self,
        *,
        types: str | Sequence[str] | None = None,
        workflow: str | None = None,
        instance: str | None = None,
        children: bool = False,
        message: str | None = None,
        client: str | None = None,
        topic: str | None = None,
        start: str = "now",
    ) -> EventStream:
        """Subscribes to the events that meet all conditions. `start` is now, start or a cursor."""
        conditions = {
            "type": types,
            "workflow_id": workflow,
            "workflow_instance_id": instance,
            "children": "true" if children else None,
            "message_id": message,
            "client": client,
            "topic": topic,
        }
        return EventStream(self._transport, conditions, start)

    def request(
        self,
        method: str,
        path: str,
        body: object = None,
        *,
        query: Mapping[str, object] | None = None,
    ) -> Any:
        """Calls any route below /api/v1 that answers with JSON, such as GET /cluster/status."""
        data = None if body is None else json_body(body, "body")
        return self._transport.call(Request(method.upper(), path, query or {}, data))
