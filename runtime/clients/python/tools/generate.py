"""Writes the files that come from openapi.json, workers.proto and pom.xml.

With --check, it only fails if one of them is out of date.
"""

import json
import keyword
import sys
import tempfile
from pathlib import Path
from typing import Any

from google.protobuf.descriptor_pb2 import FileDescriptorSet
from grpc_tools import protoc

ROOT = Path(__file__).resolve().parents[4]
PACKAGE = ROOT / "runtime/clients/python/src/distric"
OPENAPI = ROOT / "verticles/server/src/main/resources/io/distric/verticle/route/openapi.json"
PROTOS = ROOT / "runtime/grpc-api/src/main/proto"

# The answers of the client's methods. The schemas that they contain are added.
ANSWERS = (
    "Receipt BatchItem Instance InstanceCounts Row LiveTable CatalogOutcome StreamFrame Problem"
    " BulkAction DeadLetter DeadLetterCause MoveResult OperationResult Pause WorkflowGraph"
    " WorkflowSummary InstanceState DeadRequest DeadRequestResult"
)
SIMPLE = {"string": "str", "integer": "int", "number": "float | Decimal", "boolean": "bool"}
HEADER = '''"""The answers of the HTTP API. tools/generate.py writes this file from openapi.json."""

# ruff: noqa
# fmt: off
from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING, Any, Literal, TypedDict

if TYPE_CHECKING:
    from typing_extensions import NotRequired
'''


class Models:
    """Translates schemas to TypedDicts."""

    def __init__(self) -> None:
        self.schemas = json.loads(OPENAPI.read_bytes())["components"]["schemas"]
        self.classes: dict[str, str] = {}

    def text(self) -> str:
        for name in ANSWERS.split():
            self.hint(self.schemas[name], name)
        return "\n\n".join([HEADER, *(text for _, text in sorted(self.classes.items()))])

    def hint(self, schema: Any, name: str) -> str:
        if not isinstance(schema, dict):
            return "Any"
        if "$ref" in schema:
            name = schema["$ref"].rpartition("/")[2]
            return self.hint(self.schemas[name], name)
        if "enum" in schema:
            return f"Literal[{', '.join(map(repr, schema['enum']))}]"
        if "oneOf" in schema:
            options = enumerate(schema["oneOf"], 1)
            return " | ".join(self.hint(option, f"{name}{number}") for number, option in options)
        kinds = schema.get("type", "")
        kinds = kinds if isinstance(kinds, list) else [kinds]
        return " | ".join(self.of_kind(kind, schema, name) for kind in kinds)

    def of_kind(self, kind: str, schema: dict[str, Any], name: str) -> str:
        if kind == "array":
            return f"list[{self.hint(schema.get('items'), f'{name}Item')}]"
        if kind == "object" and "properties" in schema:
            self.declare(schema, name)
            return name
        if kind == "object":
            return f"dict[str, {self.hint(schema.get('additionalProperties'), f'{name}Value')}]"
        return "None" if kind == "null" else SIMPLE.get(kind, "Any")

    def declare(self, schema: dict[str, Any], name: str) -> None:
        if name in self.classes:
            return
        self.classes[name] = ""
        fields = {}
        for key, part in schema["properties"].items():
            hint = self.hint(part, name + key.title().replace("_", ""))
            fields[key] = hint if key in schema.get("required", ()) else f"NotRequired[{hint}]"
        if all(key.isidentifier() and not keyword.iskeyword(key) for key in fields):
            lines = "".join(f"    {key}: {hint}\n" for key, hint in fields.items())
            self.classes[name] = f"class {name}(TypedDict):\n{lines}"
        else:
            lines = "".join(f'    "{key}": "{hint}",\n' for key, hint in fields.items())
            self.classes[name] = f'{name} = TypedDict("{name}", {{\n{lines}}})\n'


def protocol() -> tuple[bytes, bytes]:
    """Returns the descriptor of workers.proto, and the types of its messages."""
    with tempfile.TemporaryDirectory() as folder:
        descriptor = Path(folder, "workers.binpb")
        outputs = [f"--descriptor_set_out={descriptor}", f"--pyi_out={folder}"]
        if protoc.main(["protoc", f"-I{PROTOS}", *outputs, "distric/v1/workers.proto"]):
            sys.exit("protoc cannot read workers.proto")
        normal = FileDescriptorSet.FromString(descriptor.read_bytes()).SerializeToString()
        return normal, Path(folder, "distric/v1/workers_pb2.pyi").read_bytes()


def main() -> None:
    descriptor, stub = protocol()
    files = {
        "models.py": Models().text().encode(),
        "_link/workers.binpb": descriptor,
    }
    if sys.argv[1:] != ["--check"]:
        # The check leaves out the stub, because each version of protoc writes another one.
        for name, content in {**files, "_link/protocol.pyi": stub}.items():
            (PACKAGE / name).write_bytes(content)
    elif stale := [name for name in files if (PACKAGE / name).read_bytes() != files[name]]:
        sys.exit(
            f"Out of date: {', '.join(stale)}. Run runtime/clients/python/tools/check generate"
        )


if __name__ == "__main__":
    main()
