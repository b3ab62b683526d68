"""Sends the requests of tour.txt, which cover the routes that examples lack."""

import re
from pathlib import Path
from typing import Any

from recordings.recording import Recording


def record(recording: Recording, tour: Path) -> None:
    values: dict[str, Any] = {}
    for entry in re.findall(r"(?m)^[^#\s].*(?:\n .*)*", tour.read_text()):
        word, rest = entry.split(" ", 1)
        if word == "example":
            recording.begin(f"tour.txt {rest}")
        else:
            send(recording, values, entry)


def send(recording: Recording, values: dict[str, Any], entry: str) -> None:
    """Sends an entry of tour.txt, and keeps the values of its answer for later entries."""
    entry = re.sub(r"\{(\w+)\}", lambda it: str(values[it[1]]), recording.redirect(entry))
    first, *lines = entry.split("\n")
    method, path, *body = first.split(" ", 2)
    body += [line[4:] for line in lines if line.startswith("  | ")]
    headers = {"content-type": "application/json"} if body else {}
    for line in lines:
        if not line.startswith("  | "):
            name, value = line.strip().split(": ", 1)
            headers[name.lower()] = value
    answer = recording.send(f"{method} {path}", "\n".join(body), headers).value()
    if not isinstance(answer, dict) or "code" in answer:
        return
    values.update(answer)
    if "token_id" in answer and "key" in answer:
        values[answer["client"]] = answer["key"]
    if isinstance(answer.get("instances"), list) and answer["instances"]:
        instance = answer["instances"][0]
        named = isinstance(instance, str)
        values["instance"] = instance if named else instance["workflow_instance_id"]
    if isinstance(answer.get("tasks"), list) and answer["tasks"]:
        values["task"] = answer["tasks"][0].get("task_instance_id")
    if isinstance(answer.get("requests"), list) and answer["requests"]:
        values["letter"] = answer["requests"][0]["id"]
