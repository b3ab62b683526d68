"""Sends the examples in the pages of a manual, and those in its folder `examples`."""

import json
import re
import shlex
import shutil
import tempfile
import textwrap
from pathlib import Path

from recordings import stories
from recordings.recording import Recording

BLOCK = re.compile(r"(?ms)^( *)```(\w+) ?([^\n]*)\n(.*?)^\1```$")
TYPES = {"distric": "text/x-distric", "yaml": "application/yaml"}
CATALOG_IN_YAML = re.compile(r"(?m)^(rules|workflows|decisions|schemas|tables|connections):")
OTHER_FILE = re.compile(r'from:? "?([\w./-]+\.\w+)')
CURL = re.compile(r"curl .*?(?:http://127\.0\.0\.1:8080|\$URL)/", re.S)

# The commands that ask a node, and need neither the shell nor an id that the reader has to insert.
COMMAND = re.compile(
    r"(?:\./)?distric (?!.*(?:\bID\b| > |--data))"
    r"(?:table|window|schedule|instance|message|erase .*--dry-run|replay .*--since|explain --mes)"
)
ANY_COMMAND = re.compile(
    r"(?m)^ *(?:\$ |\w+=\S+ |\./|bin/|sudo -u \S+ |docker exec \S+ |kubectl .* -- )*distric (.+)"
)
MESSAGES_MAX = 25
# Each example replaces the catalog of the one before it, whose work can still run.
REPLACE = ("--prune", "--accept-effects")


def pages(manual: Path) -> list[Path]:
    found = [manual / "README.md", *sorted(manual.glob("docs/**/*.md"))]
    return [it for it in found if it.parent.name not in ("adr", "internals", "design")]


def command_lines(manual: Path) -> set[str]:
    """The arguments of each `distric` command in the code blocks, without comments."""
    blocks = [it[4] for page in pages(manual) for it in BLOCK.finditer(page.read_text())]
    lines = ANY_COMMAND.findall("".join(blocks).replace("\\\n", " "))
    return {" ".join(line.split(" # ")[0].split()) for line in lines}


def record(recording: Recording, manual: Path) -> None:
    # The other pages with curl continue the catalog of the page on the HTTP API.
    in_order = sorted(pages(manual), key=lambda it: (it.name != "http-api.md", not has_curl(it)))
    seen: set[str] = set()
    for path in in_order:
        Page(recording, manual, path, seen).record()
    for folder in sorted(manual.glob("examples/*")):
        if (folder / "README.md").exists() and any(folder.glob("*/*.distric")):
            record_folder(recording, folder)
    recording.begin("end")
    recording.lines.pop()


def has_curl(page: Path) -> bool:
    text = page.read_text()
    return CURL.search(text) is not None and "```distric" not in text


def record_folder(recording: Recording, example: Path) -> None:
    recording.begin(f"examples/{example.name}")
    tests = [it.read_text() for it in sorted(example.glob("*/*.distric"))]
    with tempfile.TemporaryDirectory() as temporary:
        catalog = Path(temporary)
        for part in ("catalog", "rules", "workflows"):
            if (example / part).exists():
                shutil.copytree(example / part, catalog, dirs_exist_ok=True)
        for file in example.glob("*.yaml"):
            shutil.copy(file, catalog)
        for file in [*catalog.glob("*.distric"), *catalog.glob("*.yaml")]:
            file.write_text(recording.redirect(stories.runnable(file.read_text(), "".join(tests))))
        recording.node.command(["apply", "-f", ".", *REPLACE], catalog)
    for file in example.glob("messages.ndjson"):
        for message in file.read_text().splitlines()[:MESSAGES_MAX]:
            recording.send("POST /api/v1/messages", recording.redirect(message))
    for source in tests:
        stories.record(recording, recording.redirect(source))


class Page:
    """Follows a page as its reader would: saves the files, applies them, and runs the commands."""

    def __init__(self, recording: Recording, manual: Path, path: Path, seen: set[str]) -> None:
        self.recording = recording
        self.text = path.read_text()
        self.name = path.relative_to(manual)
        self.seen = seen
        self.folder = Path(tempfile.mkdtemp(dir=recording.node.folder))
        self.project: dict[str, str] = {}
        self.expects_message = False

    def record(self) -> None:
        self.recording.begin(str(self.name))
        blocks = list(BLOCK.finditer(self.text))
        for block in blocks:
            if block[2] not in TYPES and re.fullmatch(r"[\w.-]+", block[3]):
                (self.folder / block[3]).write_text(self.content(block))
        for block in blocks:
            kind, name, content = block[2], block[3], self.content(block)
            if kind == "distric" or (kind == "yaml" and CATALOG_IN_YAML.search(content)):
                if not self.project:
                    line = self.text.count("\n", 0, block.start()) + 1
                    self.recording.begin(f"{self.name}:{line}")
                self.apply(kind, name, content)
            elif kind == "json" and (name == "message.json" or self.expects_message):
                self.recording.send("POST /api/v1/messages?explain=true", content)
            elif kind in ("sh", "console"):
                self.expects_message = False
                self.run(textwrap.dedent(block[4]))

    def content(self, block: re.Match[str]) -> str:
        text = textwrap.dedent(block[4])
        return text if block[2] == "xml" else self.recording.redirect(text)

    def apply(self, kind: str, name: str, source: str) -> None:
        catalog = stories.runnable(source, source)
        if name.startswith("rules/"):
            self.project[name] = catalog
            (self.folder / "rules").mkdir(exist_ok=True)
            (self.folder / name).write_text(catalog)
            catalog = "\n".join(self.project.values())
        others = OTHER_FILE.findall(catalog)
        self.expects_message = False
        if source in self.seen or not all((self.folder / it).exists() for it in others):
            return
        if stories.TEST.search(source):
            self.seen.add(source)
        if others:
            (self.folder / f"catalog.{kind}").write_text(catalog)
            self.recording.node.command(["apply", "-f", f"catalog.{kind}", *REPLACE], self.folder)
        else:
            headers = {"content-type": TYPES[kind]}
            request = "POST /api/v1/catalog?prune=true&accept_effects=true"
            answer = self.recording.send(request, catalog, headers)
            if answer.status != 200:
                print(f"{self.name}: refused: {json.dumps(answer.value())[:400]}")
                return
        self.expects_message = not self.project
        stories.record(self.recording, source)

    def run(self, script: str) -> None:
        script = script.replace("\\\n", " ")
        for line in re.findall(r"(?m)^(?:\$ )?((?:curl|\S*distric) (?:'[^']*'|[^'\n])*)", script):
            if CURL.match(line) and not re.search(r"\$(?!URL)| @", line):
                self.curl(shlex.split(line, comments=True)[1:])
            elif COMMAND.match(line):
                self.recording.node.command(shlex.split(line, comments=True)[1:], self.folder)

    def curl(self, words: list[str]) -> None:
        method, path, body = "", "", ""
        headers = {}
        arguments = iter(words)
        for word in arguments:
            if word == "-X":
                method = next(arguments)
            elif word == "-H":
                name, value = next(arguments).split(": ", 1)
                headers[name.lower()] = value
            elif word == "-d":
                body = self.recording.redirect(stories.runnable(next(arguments), ""))
                headers.setdefault("content-type", "application/x-www-form-urlencoded")
            elif not word.startswith("-"):
                path = re.sub(r"^(http://[^/]*|\$URL)", "", word)
        self.recording.send(f"{method or ('POST' if body else 'GET')} {path}", body, headers)
