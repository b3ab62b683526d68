"""The command line of scripts/pods-test."""

import argparse
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from hosts import TOP, HostsError, output, say
from hosts.pods import LOGS, compose, memory
from hosts.pods.container import new_folder
from hosts.pods.image import PREVIOUS, Image, previous_sources
from hosts.pods.installation import Installation, Shape
from hosts.pods.kubelet import Machine
from hosts.pods.network import Network
from hosts.pods.procedures import PROCEDURES

_OTHERS = {"compose": compose.check, "memory": memory.check}
_DEFAULT = [*PROCEDURES, "compose"]
_ABOUT = f"""Runs the procedures of the Helm chart under light load, and checks that no message is
lost. Helm, the API server and the controllers of Kubernetes are real. This script takes the place
of the kubelet: it runs the jar with the arguments, volumes, probes and hooks of each pod.

  {", ".join(PROCEDURES)}
             the procedures; each can run alone
  compose    runs the services of deploy/container/compose.yaml in the same way
  memory     compares the memory under full load with the chart's limits; needs 7 GB

Needs root, Linux, openssl and an idle machine. The scripts in config/tools get Kubernetes,
docker-compose, iproute2 and the previous release. The logs of the pods are in target/pods-logs."""


def main() -> int:
    options = _parse()
    for ending in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(ending, lambda number, _: sys.exit(128 + number))
    os.umask(0o022)
    try:
        if not options.isolated:
            return _isolate()
        return _run(options.parts or _DEFAULT, _machine(options.jar))
    except (HostsError, OSError) as error:
        say(f"FAILED: {error}")
        return 1


def _parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=_ABOUT, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    jar = TOP / "verticles/target/distric.jar"
    parser.add_argument("--jar", type=Path, default=jar, help="default: that of the last build")
    parser.add_argument("--isolated", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("parts", nargs="*", metavar="PART", help="default: all except memory")
    options = parser.parse_args()
    if unknown := [it for it in options.parts if it not in {*PROCEDURES, *_OTHERS}]:
        parser.error(f"there is no part '{unknown[0]}'; --help lists them")
    if not options.jar.is_file():
        parser.error(f"there is no jar '{options.jar}'; build it with './distric version'")
    return options


def _isolate() -> int:
    """Runs this script again in new namespaces. All their processes end with it."""
    if os.geteuid() != 0:
        raise HostsError("only root can create the pods; run the command with sudo")
    say("finding or installing the programs; the first time takes some minutes")
    programs = os.pathsep.join([str(_find("kubernetes")), os.environ["PATH"]])
    _find("ip")
    _find("compose")
    _find("release", PREVIOUS.commit)
    shutil.rmtree(LOGS, ignore_errors=True)
    LOGS.mkdir(parents=True)
    unshare = ["unshare", "--net", "--pid", "--mount-proc", "--kill-child"]
    with tempfile.TemporaryDirectory(prefix="pods-", ignore_cleanup_errors=True) as folder:
        variables = {**os.environ, "PATH": programs, "TMPDIR": folder}
        return subprocess.call([*unshare, sys.executable, *sys.argv, "--isolated"], env=variables)


def _find(name: str, *arguments: str) -> Path:
    return Path(output(TOP / f"config/tools/find-{name}", *arguments).strip())


def _machine(jar: Path) -> Machine:
    jdk = _find("jdk").resolve().parents[1]
    sources = previous_sources(new_folder() / "previous")
    return Machine(
        Network(),
        Image.create(new_folder(), jdk, TOP, jar),
        Image.create(new_folder(), jdk, sources, _find("release", PREVIOUS.commit)),
    )


def _run(parts: list[str], machine: Machine) -> int:
    failed = []
    left: dict[Shape, Installation] = {}
    with ExitStack() as cleanup:
        for name in parts:
            say(f"== {name}")
            began = time.monotonic()
            procedure = PROCEDURES.get(name)
            chart = left.get(procedure.before) if procedure else None
            left.clear()
            if not chart:
                cleanup.close()
            try:
                if procedure:
                    chart = chart or Installation(machine, procedure.before, cleanup)
                    procedure.run(chart)
                    left[procedure.after] = chart
                else:
                    _OTHERS[name](machine, cleanup)
                say(f"{name} has passed, after {time.monotonic() - began:.0f} s")
            except (HostsError, OSError) as error:
                say(f"{name} has FAILED: {error}")
                failed.append(name)
    say(f"FAILED: {', '.join(failed)}; the logs are in {LOGS}" if failed else "done")
    return 1 if failed else 0
