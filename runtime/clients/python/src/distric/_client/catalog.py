"""Rules and workflows."""

from typing import Literal

from .._errors import InvalidRequestError
from ..models import CatalogOutcome
from .request import Request
from .transport import Transport

_CONTENT_TYPES = {
    "distric": "text/x-distric",
    "yaml": "application/yaml",
    "json": "application/json",
}


class Catalog:
    """Changes the rules and workflows of the cluster."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def apply(
        self,
        text: str,
        *,
        format: Literal["distric", "yaml", "json"] = "distric",
        dry_run: bool = False,
        prune: bool = False,
        accept_effects: bool = False,
    ) -> CatalogOutcome:
        """Applies the text of a rule file. `prune` deletes applied items that are not in it.

        A change that strands, loses or doubles running work needs `accept_effects`.
        """
        if format not in _CONTENT_TYPES:
            raise InvalidRequestError(
                f"the format is '{format}', but must be distric, yaml or json"
            )
        query = {
            "dry_run": dry_run or None,
            "prune": prune or None,
            "accept_effects": accept_effects or None,
        }
        headers = {"Content-Type": _CONTENT_TYPES[format]}
        request = Request("POST", "/catalog", query, text.encode(), headers, repeatable=dry_run)
        outcome: CatalogOutcome = self._transport.call(request)
        return outcome
