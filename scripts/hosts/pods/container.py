"""A node with its own network, host name and read-only root, as a container engine runs it."""

import os
import re
import shlex
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path

from hosts import HostsError, output
from hosts.pods import LOGS
from hosts.pods.image import HOME, Image
from hosts.pods.network import GATEWAY, Network

_OF_MACHINE = ("usr", "bin", "lib", "lib64", "etc/ssl/certs", "etc/java-*")


@dataclass(frozen=True)
class Plan:
    name: str
    image: Image
    arguments: Sequence[str]
    variables: Mapping[str, str]
    user: tuple[int, int]
    mounts: Mapping[str, Path]
    names: Sequence[str]
    """Its names in DNS."""
    resolver: str = ""
    """Further lines of resolv.conf."""


class Container:
    def __init__(self, plan: Plan, network: Network) -> None:
        self.name = plan.name
        self._plan = plan
        self._network = network
        self._root = new_folder()
        self._namespaces = self._create_namespaces()
        self.address = network.connect(self._namespaces.pid)
        hosts = f"127.0.0.1 localhost\n{self.address} {' '.join(plan.names)} {plan.name}\n"
        (self._root / "etc/hosts").write_text(hosts)
        (self._root / "etc/resolv.conf").write_text(f"nameserver {GATEWAY}\n{plan.resolver}\n")
        (self._root / "etc/nsswitch.conf").write_text("hosts: files dns\n")
        self._log = LOGS / f"{plan.name}@{self.address}.log"
        self.process = self.start("distric", *plan.arguments)
        network.names.update(dict.fromkeys(plan.names, self.address))

    def start(self, *command: str) -> subprocess.Popen[bytes]:
        """Starts a command that writes to the log."""
        with self._log.open("a") as log:
            words = [*self._enter(), *command]
            return subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def restart(self) -> None:
        self.process = self.start("distric", *self._plan.arguments)

    def run(self, *command: str, text: str = "") -> str:
        title = f"{self.name}: {shlex.join(command)}"
        return output(*self._enter(), *command, text=text, title=title)

    def check(self) -> None:
        if (code := self.process.poll()) is not None:
            end = self._log.read_text()[-2000:]
            raise HostsError(f"{self.name} has ended with exit code {code}:\n{end}")

    def request(
        self, port: int, path: str, seconds: float, key: str = "", body: str = ""
    ) -> tuple[int, str]:
        """Sends a GET, or a POST with a body. The status is 0 if there is no answer."""
        headers = {"X-API-Key": key} if key else {}
        if body:
            headers["Content-Type"] = "application/json" if body[0] == "{" else "text/x-distric"
        try:
            with closing(HTTPConnection(self.address, port, timeout=seconds)) as link:
                link.request("POST" if body else "GET", path, body or None, headers)
                answer = link.getresponse()
                return answer.status, answer.read().decode()
        except (OSError, HTTPException) as error:
            return 0, repr(error)

    def resident_bytes_max(self) -> int:
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        return int(re.findall(r"VmHWM:\s*(\d+)", status)[0]) * 1024

    def stop(self, seconds: float) -> None:
        """Sends SIGTERM, and expects an orderly end."""
        self.process.terminate()
        with suppress(subprocess.TimeoutExpired):
            self.process.wait(seconds)
        if self.process.returncode != 0:
            self.check()
            raise HostsError(f"{self.name} still runs {seconds:.0f} s after SIGTERM")

    def remove(self) -> None:
        for name in self._plan.names:
            self._network.names.pop(name, None)
        for process in (self.process, self._namespaces):
            process.kill()
            process.wait()

    def _create_namespaces(self) -> subprocess.Popen[bytes]:
        """The namespaces last as long as the returned process."""
        image, root = self._plan.image, str(self._root)
        system = {str(path): path for name in _OF_MACHINE for path in Path("/").glob(name)}
        devices = {it: Path(it) for it in ("/proc", "/dev/null", "/dev/random", "/dev/urandom")}
        fixed = {**system, "/sys": Path("/sys"), HOME: image.folder, f"{HOME}/runtime": image.jdk}
        (self._root / "etc").mkdir()
        commands = [["hostname", self.name], ["mount", "-n", "--bind", "-o", "ro", root, root]]
        for mode, mounts in (("ro", fixed), ("rw", {**devices, **self._plan.mounts})):
            for path, source in mounts.items():
                target = Path(root + path)
                (target if source.is_dir() else target.parent).mkdir(parents=True, exist_ok=True)
                target.touch()
                commands.append(["mount", "-n", "--bind", "-o", mode, str(source), str(target)])
        script = "\n".join([*map(shlex.join, commands), "echo", "exec cat"])
        command = ["unshare", "--net", "--mount", "--uts", "sh", "-ec", script]
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        if not process.stdout or not process.stdout.readline():
            raise HostsError(f"cannot create the namespaces of {self.name}")
        return process

    def _enter(self) -> list[str]:
        user, group = self._plan.user
        variables = {**self._plan.image.variables(), **self._plan.variables}
        return [
            *("nsenter", "-t", str(self._namespaces.pid), "--net", "--mount", "--uts"),
            *("chroot", f"--userspec={user}:{group}", f"--groups={group}", str(self._root)),
            *("env", "-i", "-C", "/var/lib/distric"),
            *(f"{name}={value}" for name, value in variables.items()),
        ]


def new_folder(group: int | None = None) -> Path:
    """A temporary folder that all can read, and that a group can change."""
    folder = Path(tempfile.mkdtemp())
    os.chown(folder, 0, group or 0)
    folder.chmod(0o755 if group is None else 0o2775)
    return folder
