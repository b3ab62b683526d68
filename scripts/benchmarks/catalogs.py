"""Rules and messages that several parts use."""

import json
from pathlib import Path

from benchmarks.run import Run

THREE_TASKS = """
rule three { when kind == "three"  run three }
workflow three {
  task a: core.noop
  task b: core.noop after a
  task c: core.noop after b
}
"""
THREE = {"kind": "three"}
RULES = 1000


def many_rules() -> str:
    """Returns rules for `mixed_messages`, of which one in a hundred matches one rule."""
    rules = (
        f'rule r{n} {{ when kind == "k{n % 20}" and amount >= {1000 + n} and amount <= 3000'
        "  run one }\n"
        for n in range(RULES)
    )
    return "workflow one { task a: core.noop }\n" + "".join(rules)


def mixed_messages(run: Run) -> Path:
    def message(n: int) -> str:
        amount = 1007 if n % 100 == 7 else 10 + n % 900
        more = {"user": {"id": f"u{n}", "country": "DE"}, "note": "an ordinary payment"}
        return json.dumps({"kind": f"k{n % 20}", "amount": amount, "currency": "EUR", **more})

    return run.file("mixed.ndjson", map(message, range(1000)))


def three_task_messages(run: Run) -> Path:
    return run.file("three.ndjson", [json.dumps(THREE)])
