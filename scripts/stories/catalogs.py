"""Random workflows and rules, made of the parts that a release accepts."""

import itertools
import re
from collections.abc import Callable
from random import Random

from stories import parts

FIELDS = ("id", "n", "v", "day", "list", "path", "pause")
# Only a rule on a declared message can start a workflow with `steps`.
SENT = f"message Sent match to is present {{ {'  '.join(f'{it}: any' for it in ('to', *FIELDS))} }}"
FIRST = 'task first: http.post { url: "$URL", body: { fee: 1 } } undo { task unfirst: $CALL }'
DEPTH_MAX = 2
SAGA_SHARE = 0.6
TRIES_MAX = 200
CONNECTION_SHARE = 0.1
# A story needs these mistakes, such as a signal for which no step waits.
INTENDED = "// intended: R341, R342, R376, R490, R526, R528, R529, R532, R841, R881\n"


class Catalog:
    """Applies each item to a node. `apply` says whether the node has accepted a text."""

    def __init__(self, random: Random, partner: str, apply: Callable[[str], bool]) -> None:
        self.random = random
        self.partner = partner
        self.apply: Callable[[str], bool] = lambda text: apply(INTENDED + text)
        self.names = (f"s{number}" for number in itertools.count())
        self.workflows: dict[str, str] = {}
        self.rules: list[str] = []
        self.known: dict[str, list[str]] = {}
        self.ordered = False
        self.is_saga = False

    def probe(self, accepts: Callable[[str], bool]) -> list[str]:
        """Finds the parts that the release accepts, and returns the others."""
        self.apply(f'connection partner {{ url "{self.partner}" }}')
        self.apply(SENT)
        self.apply("workflow leaf { task first: core.noop }")
        self.is_saga = False
        undone = "task $ID: $CALL $AFTER undo { task u$ID: $CALL }"
        self.known = {"values": ["1"], "steps": [undone], "graph": [], "ordered": []}
        self.known |= {"options": [], "conditions": [], "connections": []}
        self.known |= {"paths": ["pay"], "undos": parts.UNDOS[:1]}
        first = "task first: $CALL"
        call = "workflow p { task first: http.post { %s } }"
        frames = {
            "paths": (parts.PATHS, call % f'url: "{self.partner}/%s"'),
            "values": (parts.VALUES, "workflow p { task first: core.echo { v: %s } }"),
            "conditions": (parts.CONDITIONS, "workflow p { task first: core.noop if %s }"),
            "options": (parts.TASK_OPTIONS, "workflow p { task first: $CALL with { %s } }"),
            "connections": (parts.CONNECTIONS, call),
            "undos": (parts.UNDOS, f"workflow p {{ {first} %s }}"),
            "defaults": (parts.DEFAULTS, f"workflow p {{ defaults {{ %s }} {first} }}"),
            "headers": (parts.HEADERS, f"workflow p {{ {first} %s }}"),
            "steps": (parts.STEPS, f"workflow p {{ {first} %s }}"),
            "graph": (parts.GRAPH_STEPS, f"workflow p {{ {first} %s }}"),
            "ordered": (parts.ORDERED_STEPS, f"workflow p {{ steps {{ {first} %s }} }}"),
            "actions": (parts.ACTIONS, "rule p { when to == 0  %s }"),
        }

        def is_known(text: str) -> bool:
            with_undo = text.replace("workflow p {", "workflow p { defaults { auto_undo: true }")
            return accepts(text) or accepts(INTENDED + with_undo)

        found = {}
        for kind, (all_parts, frame) in frames.items():
            self.ordered = kind == "ordered"
            found[kind] = [it for it in all_parts if is_known(self.example(frame % it))]
        self.known = found
        return [it for kind in frames for it in frames[kind][0] if it not in found[kind]]

    def example(self, text: str) -> str:
        return self.fill(text.replace("$FLOW", "leaf").replace("$CHILD", "leaf {}"), 1, "")

    def add_workflow(self) -> None:
        """Adds a workflow that can call the earlier ones, and rules for it."""
        name = f"w{len(self.workflows)}"
        for _ in range(TRIES_MAX):
            text = self.workflow(name)
            if self.apply(text):
                self.workflows[name] = text
                break
        else:
            raise SystemExit(f"The node has refused {TRIES_MAX} workflows, such as:\n{text}")
        for action in [parts.ACTIONS[0], *self.random.choices(self.known["actions"], k=4)]:
            rule = f"r{len(self.rules)}"
            filled = self.fill(action.replace("$FLOW", name), 0, "")
            body = f'when to == "{rule}"  {filled}'
            if any(self.apply(f"rule {rule} {{ {on} {body} }}") for on in ("", "on Sent")):
                self.rules.append(rule)

    def change_workflow(self) -> str:
        """Applies a new version of a workflow, to which instances can move. Returns its name."""
        name = self.random.choice(list(self.workflows))
        text = self.workflows[name]
        places = [*re.finditer(r"fee: \d+|case 1|task \w+: core.echo|timeout: \ds", text)]
        place = self.random.choice(places)
        replacement = {
            "fee:": f"fee: {self.random.randrange(100)}",
            "case": "case 3 { task $ID: $CALL } case 1",
            "task": f"task $ID: $CALL  {place[0]}",
            "timeout:": "timeout: 2s",
        }[place[0].split()[0]]
        changed = text[: place.start()] + self.fill(replacement, 0, "") + text[place.end() :]
        if self.apply(changed):
            self.workflows[name] = changed
        return name

    def workflow(self, name: str) -> str:
        self.ordered = bool(self.known["ordered"]) and self.random.random() < 0.7
        # A workflow has each kind of header once.
        headers = {it.split()[0]: it for it in self.random.choices(self.known["headers"], k=5)}
        # A saga has mostly loops and children, fails late, and undoes its tasks.
        self.is_saga = self.random.random() < SAGA_SHARE
        if self.is_saga:
            headers["on"] = "on failure { compensate }"
        defaults = self.some("defaults", 2)
        body = f"{FIRST}\n{self.block(0, 'first')}"
        lines = [f"defaults {{ {defaults} }}"] if defaults else []
        lines += [*headers.values(), f"steps {{ {body} }}" if self.ordered else body]
        return "\n".join([f"workflow {name} {{", *(self.fill(it, 0, "") for it in lines), "}"])

    def block(self, depth: int, previous: str) -> str:
        steps = []
        choices = self.known["steps"] + self.known["ordered" if self.ordered else "graph"] * 2
        if self.is_saga:
            choices = ["$TASK", *(it for it in choices if "$STEPS" in it or "$CHILD" in it)]
        if depth >= DEPTH_MAX:
            choices = [it for it in choices if "$STEPS" not in it]
        for _ in range(self.random.randint(1, 2) + (1 if depth == 0 else 0)):
            part = self.random.choice(choices) if self.random.random() < 0.65 else "$TASK"
            after = f"after {previous}" if previous and not self.ordered else ""
            steps.append(self.fill(part, depth, after))
            if not self.ordered and self.random.random() < 0.8:
                previous = steps[-1].split()[1].rstrip(":")
        if self.is_saga and (depth == 0 or self.random.random() < 0.3):
            after = f"after {previous}" if previous and not self.ordered else ""
            steps.append(self.fill(f"task $ID: $RISK {after}", depth, ""))
        return "\n".join(steps)

    def task(self) -> str:
        text = "task $ID: $CALL $AFTER"
        if self.known["conditions"] and not self.ordered and self.random.random() < 0.15:
            text += " if " + self.random.choice(self.known["conditions"])
        text += f" with {{ {', '.join(filter(None, ['timeout: 1s', self.some('options', 2)]))} }}"
        undo = self.random.choice(self.known["undos"]) if self.random.random() < 0.75 else ""
        return f"{text} {undo}"

    def some(self, kind: str, most: int) -> str:
        count = self.random.randint(0, most) if self.known[kind] else 0
        chosen = {it.split(":")[0]: it for it in self.random.choices(self.known[kind], k=count)}
        return ", ".join(chosen.values())

    def fill(self, part: str, depth: int, after: str) -> str:
        name = next(self.names)

        def word(found: re.Match[str]) -> str:
            match found[1]:
                case "ID":
                    return name
                case "AFTER":
                    return after
                case "TASK":
                    return self.fill(self.task(), depth, after if part == "$TASK" else "")
                case "STEPS":
                    return self.block(depth + 1, "")
                case _:
                    return self.value(found[1])

        return re.sub(r"\$([A-Z]+)", word, part)

    def value(self, word: str) -> str:
        unusual = not self.is_saga and self.random.random() < 0.3
        match word:
            case "URL":
                path = self.random.choice(self.known["paths"]) if unusual else "pay"
                return f"{self.partner}/{path}"
            case "CALL":
                usual = self.random.choice(["input.n", "first.result.body.n"][: 1 + self.is_saga])
                value = self.random.choice(self.known["values"]) if unusual else usual
                server = f'url: "{self.value("URL")}"'
                if self.known["connections"] and self.random.random() < CONNECTION_SHARE:
                    server = self.random.choice(self.known["connections"])
                return f"http.post {{ {server}, body: {{ v: {value}, fee: 1 }} }}"
            case "RISK":
                return f'http.post {{ url: "{self.partner}/risky", body: {{ fee: 1 }} }}'
            case "CHILD":
                fields = ", ".join(f"{it}: input.{it}" for it in FIELDS)
                return f"{self.random.choice([*self.workflows][:3] or ['leaf'])} {{ {fields} }}"
            case _:
                return "{ " + ", ".join(f"{it}: {it}" for it in FIELDS) + " }"
