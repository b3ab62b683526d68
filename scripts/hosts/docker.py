"""Builds the Dockerfile, and runs the commands of the manual for Docker and Compose.

Needs the packages in target/release, a Docker engine with Compose, openssl, and the ports 8080 to
8082. Refuses to run if Docker has a container or volume with 'distric' in its name, because it
removes those that the manual names.
"""

import argparse
import platform
import re
import shlex
import shutil
import tempfile
import urllib.request
from dataclasses import dataclass
from pathlib import Path

from hosts import TOP, HostsError, guide, output, say, wait_until

_PAGE = "operate/deployment.md"
_PACKAGES = TOP / "target/release"


@dataclass(frozen=True)
class Part:
    """Commands for one folder, and the command that removes what they have started."""

    name: str
    commands: list[str]
    removal: str


def parts(version: str, machine: str) -> list[Part]:
    """Returns the commands of the manual, for the packages of a version and a processor."""

    def read(heading: str) -> list[str]:
        texts = (it.text for it in guide.statements(_PAGE, heading))
        return [it.replace("VERSION", version).replace("x86_64", machine) for it in texts]

    packages = shlex.quote(str(_PACKAGES))
    rules = [f"tar -xzf {packages}/distric-*-linux-*.tar.gz", "distric-*/bin/distric init rules"]
    load, *use = read("Docker and Podman")
    removal = "docker logs distric; docker rm --force distric; docker volume rm distric"
    comments = (TOP / "deploy/container/Dockerfile").read_text()
    (build,) = re.findall(r"^# +(docker build .*)", comments, re.M)
    compose = read("A cluster with Docker Compose")
    names = [it for it in compose if re.match(r"\w+=", it)]
    keys = "".join(guide.blocks("operate/tls.md", "Keys and certificates"))
    return [
        Part("image", [*rules, f"ln -s {packages}/*-image.tar .", load, *use], removal),
        Part(
            "Dockerfile",
            [
                *rules,
                f"cd {shlex.quote(str(TOP))}; {build}",
                *(it.replace(f"distric:{version}", "distric:latest") for it in use),
            ],
            removal,
        ),
        Part(
            "Compose",
            [
                f"cp {shlex.quote(str(TOP / 'deploy/container/compose.yaml'))} .",
                "\n".join(["mkdir keys", "cd keys", *names, keys]),
                *(it for it in compose if it not in names),
            ],
            "docker compose logs; docker compose down --volumes",
        ),
    ]


def main() -> int:
    argparse.ArgumentParser(description=__doc__).parse_args()
    try:
        _require_unused_engine()
        for part in parts(_version(), platform.machine()):
            with tempfile.TemporaryDirectory() as folder:
                _run(part, Path(folder))
    except (HostsError, OSError) as error:
        say(f"FAILED: {error}")
        return 1
    say("done")
    return 0


def _require_unused_engine() -> None:
    if not shutil.which("docker"):
        raise HostsError("there is no docker on PATH; install Docker with Compose")
    names = output("docker", "ps", "--all", "--format", "{{.Names}}").split()
    names += output("docker", "volume", "ls", "--quiet").split()
    if used := [it for it in names if "distric" in it]:
        raise HostsError(f"Docker has {', '.join(used)}; run the test on another machine")


def _version() -> str:
    for jar in _PACKAGES.glob("distric-*.jar"):
        return jar.stem.removeprefix("distric-")
    raise HostsError(f"{_PACKAGES} has no packages; run scripts/release --unchecked")


def _run(part: Part, folder: Path) -> None:
    try:
        for command in part.commands:
            say(f"{part.name}$ {command}")
            print(output("env", "-C", folder, "sh", "-ec", command), end="")
            if command.startswith("docker run"):
                wait_until("the node is ready", _is_ready, pause=1)
    finally:
        # After a failure, some of the things to remove can be missing.
        print(output("env", "-C", folder, "sh", "-c", f"exec 2>&1; {part.removal}; true"), end="")


def _is_ready() -> bool:
    with urllib.request.urlopen("http://127.0.0.1:8080/health/ready", timeout=5) as response:
        return bool(response.status == 200)
