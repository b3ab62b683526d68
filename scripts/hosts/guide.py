"""Reads commands and files from the manual, and runs the commands as its reader would."""

import re
import shlex
from dataclasses import dataclass

from hosts import TOP, HostsError, say
from hosts.host import DESK

USER = "ann"
HOME = f"/home/{USER}"
_BLOCK = re.compile(r"([^\n]*)\n\n```[^\n]*\n(.*?)^```$", re.S | re.M)
_STATEMENT = re.compile(r"^for .*?^done$|^[^\n]+", re.S | re.M)
_LOOP = re.compile(r"for \w+ in (.*?); do\n(.*)\ndone", re.S)


@dataclass(frozen=True)
class Statement:
    """A command, or a loop of commands."""

    text: str

    def count(self) -> int:
        """Returns the number of commands that a reader would type without a loop."""
        loop = _LOOP.fullmatch(self.text)
        body = loop[2] if loop else self.text
        commands = len(re.split(r"\n|;|&&|\|\|", body))
        return commands * (len(loop[1].split()) if loop else 1)

    def run(self) -> str:
        """Runs it on the machine of the operator, who is not root."""
        say(f"{USER}$ " + self.text.replace("\n", "\n" + " " * 14))
        return as_user(self.text)


def as_user(script: str) -> str:
    become = f"setpriv --reuid {USER} --regid {USER} --init-groups env HOME={HOME} USER={USER}"
    return DESK.run(f"cd {HOME}; exec {become} sh -ec {shlex.quote(script)}")


def blocks(page: str, heading: str) -> list[str]:
    """Returns the blocks of code below a heading, except those for hosts without systemd."""
    sections = re.split(r"^#+ (?=[A-Z].*\n\n)", (TOP / "docs" / page).read_text(), flags=re.M)
    found = [
        block[2]
        for section in sections
        if section.startswith(heading + "\n")
        for block in _BLOCK.finditer(section)
        if "systemd does not run" not in block[1]
    ]
    if not found:
        raise HostsError(f"docs/{page} has no code below a heading '{heading}'")
    return found


def statements(page: str, heading: str) -> list[Statement]:
    text = re.sub(r"\\\n *", "", "".join(blocks(page, heading)))
    return [Statement(found) for found in _STATEMENT.findall(text)]
