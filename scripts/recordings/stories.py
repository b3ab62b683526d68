"""Turns the tests in a rule file into the requests that they describe."""

import json
import re
from typing import Any
from urllib.parse import quote

from recordings.recording import BUILT_IN, Recording

TEST = re.compile(r'(?ms)^test "[^\n]*\{\n.*?^\}\n?')
CLAUSE = re.compile(r"(?m)^ +(?:repeat (\d+) )?(?:after \S+ )?(given|rows) ([^{\[\n]*)")
TOKEN = re.compile(r'"(?:\\.|[^"\\])*"|//.*|[\w@.+-]+(?::\d[\w.+-]*)*|\S')
TESTS_MAX = 4
REPEATS_MAX = 6


def literal(text: str) -> tuple[Any, str]:
    """Reads the map or list at the start of a text. Returns it, and the rest of the text."""
    if not text.lstrip().startswith(("{", "[")):
        return {}, text
    depth = 0
    words = []
    for token in TOKEN.finditer(text):
        word = token[0]
        depth += (word in "{[") - (word in "}]")
        if re.fullmatch(r'".*"|[][{}:,]|true|false|null|-?\d+(\.\d+)?', word):
            words.append(word)
        elif not word.startswith("//"):
            words.append(json.dumps(word.removeprefix("@")))
        if depth == 0:
            return json.loads(re.sub(r", ([]}])", r"\1", " ".join(words))), text[token.end() :]
    raise ValueError(f"a bracket is not closed: {text}")


def runnable(source: str, tests: str) -> str:
    """Removes the tests, and lets `core.echo` stand for the tasks that need a worker of the user.

    It returns its parameters, to which this method adds the result of the task's first mock.
    """

    def echo(task: re.Match[str]) -> str:
        mock = re.search(rf"mock {re.escape(task[2])} => (?=\{{)", tests)
        try:
            result = literal(tests[mock.end() :])[0] if mock else {}
        except ValueError:
            print(f"  left out, because it has an expression: mock {task[2]}")
            result = {}
        parameters = task.string[task.end() :].split("\n  task ")[0] if task[3] else ""
        fields = [
            f"{name}: {json.dumps(value)}"
            for name, value in result.items()
            if not re.search(rf"\b{name}:", parameters)
        ]
        if task[3] and not parameters.lstrip().startswith("}"):
            return f"{task[1]}core.echo {{ {''.join(it + ', ' for it in fields)}"
        return f"{task[1]}core.echo {{ {', '.join(fields)} {'' if task[3] else '}'}"

    own_type = rf"(?!{BUILT_IN})(\w+(?:\.\w+)+)"
    own_task = rf'(\btask \w+(?: "[^"]*")?: +){own_type}( *\{{)?'
    source, replaced = re.subn(own_task, echo, TEST.sub("", source))
    if replaced:
        # The results of core.echo can lack the fields that a workflow reads.
        source = re.sub(r"(?m)^workflow ", "// intended: R250\nworkflow ", source)
    source = re.sub(rf'(\btask"?: "?){own_type}', r"\1core.echo", source)
    # A test cannot read an instance reliably between two timers that are seconds apart.
    return re.sub(r"\b(duration|every): (\d+)s\b", r"\1: \2ms", source)


def record(recording: Recording, source: str) -> None:
    """Sends the `given` and `rows` of the first tests, without waiting for their `after`."""
    keys: dict[str, str] = {}
    for test in TEST.findall(source)[:TESTS_MAX]:
        for clause in CLAUSE.finditer(test):
            try:
                value, rest = literal(test[clause.end() :])
                rest = rest.lstrip()
                options = literal(rest[4:])[0] if rest.startswith("with") else {}
            except ValueError:
                print(f"  left out, because it has an expression: {clause[0].strip()}")
                continue
            words = clause[3].split()
            if "with" in words:
                words, options, value = words[:-1], value, {}
            if clause[2] == "rows":
                load = f"POST /api/v1/tables/{words[0]}/loads/l{len(recording.lines)}"
                recording.send(load, json.dumps({"rows": value}))
                recording.send(f"{load}/finish?rows={len(value)}")
                continue
            headers = sender(recording, options, keys)
            for _ in range(min(int(clause[1] or 1), REPEATS_MAX)):
                give(recording, words, value, options, headers)


def sender(recording: Recording, options: Any, keys: dict[str, str]) -> dict[str, str]:
    """Returns the headers of a client with the name and the roles in the options."""
    if "sender" not in options and "roles" not in options:
        return {}
    roles = ["client", *options.get("roles", [])]
    client = json.dumps({"client": options.get("sender", "test"), "roles": roles})
    if client not in keys:
        keys[client] = recording.send("POST /api/v1/tokens", client).value()["key"]
    return {"authorization": f"Bearer {keys[client]}"}


def give(
    recording: Recording, words: list[str], value: Any, options: Any, headers: dict[str, str]
) -> None:
    body = json.dumps(value)
    match words:
        case ["workflow", workflow]:
            recording.send(f"POST /api/v1/workflows/{workflow}/run", body, headers)
        case ["schedule", schedule]:
            recording.send(f"POST /api/v1/schedules/{schedule}/run")
        case ["signal", target]:
            workflow, name = target.split(".")
            key = f"?business_key={quote(str(options['key']))}" if "key" in options else ""
            path = f"workflows/{workflow}/signals{key}"
            if not key and recording.instances:
                path = f"instances/{list(recording.instances)[-1]}/signals"
            signal = json.dumps({"name": name, "payload": value})
            recording.send(f"POST /api/v1/{path}", signal, headers)
        case [*_, "from", endpoint] if not endpoint.startswith('"'):
            signed = {"stripe-signature": "", "content-type": "application/json"}
            recording.send(f"POST /hooks/{endpoint}", body, signed)
        case _:
            recording.send("POST /api/v1/messages", body, headers)
