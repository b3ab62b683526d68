"""Test hosts: each is a systemd in namespaces of its own, with its files in target/hosts."""

import ctypes
import os
import socket
import subprocess
import zlib
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from hosts import FOLDER, HostsError, output, wait_until

_CLONE_NEWNET = 0x40000000
_LIBC = ctypes.CDLL(None, use_errno=True)
_NAMESPACES = ("--mount", "--uts", "--ipc", "--net", "--pid", "--cgroup")
_VARIABLES = ("PATH=/usr/local/bin:/usr/sbin:/usr/bin", "LANG=C.UTF-8", "HOME=/root", "PAGER=cat")


@dataclass(frozen=True)
class Host:
    name: str
    address: str

    def __str__(self) -> str:
        return self.name

    @property
    def full_name(self) -> str:
        return f"{self.name}.example.com"

    @property
    def folder(self) -> Path:
        return FOLDER / self.name

    def boot(self, programs: Path, shared: Sequence[Path]) -> None:
        """Starts the host without a network. It can read the shared folders of this machine."""
        self.folder.mkdir(parents=True)
        self._group().mkdir()
        join = 'echo $$ >"$0/cgroup.procs" && exec "$@"'
        unshare = ["unshare", *_NAMESPACES, "--fork", str(Path(__file__).with_name("boot"))]
        log = self.folder / "boot.log"
        with log.open("w") as file:
            started = subprocess.Popen(
                ["sh", "-c", join, self._group(), *unshare, self.name, programs, *shared],
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                stdout=file,
                stderr=file,
                start_new_session=True,
            )

        def booted() -> bool:
            if started.poll() is not None:
                raise HostsError(f"the host {self} has not started:\n{log.read_text()}")
            return self.is_up() and self.file("/run/systemd/journal/stdout").exists()

        wait_until(f"the host {self} has started", booted)

    def is_up(self) -> bool:
        """The control group tells our process from another one that has got the same id."""
        try:
            return self._group().name in Path(f"/proc/{self._process()}/cgroup").read_text()
        except (OSError, ValueError):
            return False

    def power_off(self) -> None:
        """Kills the processes of the host, also if someone has deleted its folder."""
        if self._group().exists():
            (self._group() / "cgroup.kill").write_text("1")
        wait_until(f"the processes of {self} have ended", self._remove_group, 30)

    def enter(self) -> list[str]:
        """Returns the words that run a command as root on the host."""
        if not self.is_up():
            raise HostsError(f"the host {self} does not run; start it with 'hosts-test up'")
        return ["nsenter", f"--target={self._process()}", *_NAMESPACES, "env", "-i", *_VARIABLES]

    def run(self, script: str, text: str = "") -> str:
        """Runs shell commands as root on the host, with a text as their input."""
        return output(*self.enter(), "sh", "-ec", script, text=text, title=f"{self}# {script}")

    def write(self, path: str, text: str) -> None:
        self.run(f'mkdir -p "$(dirname {path})"; cat >{path}', text)

    def file(self, path: str) -> Path:
        """Returns the path under which this machine sees a file of the host."""
        return Path(f"/proc/{self._process()}/root{path}")

    def network(self) -> Path:
        return Path(f"/proc/{self._process()}/ns/net")

    def open_socket(self) -> socket.socket:
        """Returns a TCP socket in the network of the host."""
        with open("/proc/thread-self/ns/net") as home, self.network().open() as there:
            _join_network(there.fileno())
            try:
                return socket.socket()
            finally:
                _join_network(home.fileno())

    def _process(self) -> int:
        return int((self.folder / "process").read_text())

    def _group(self) -> Path:
        """The control group of the host. Its name differs between checkouts."""
        mounts = [line.split() for line in Path("/proc/self/mounts").read_text().splitlines()]
        roots = [mount[1] for mount in mounts if mount[2] == "cgroup2"]
        if not roots:
            raise HostsError("the hosts need control groups of version 2, which are not mounted")
        return Path(roots[0], f"distric-hosts-{zlib.crc32(bytes(FOLDER)):08x}-{self.name}")

    def _remove_group(self) -> bool:
        for folder, _, _ in os.walk(self._group(), topdown=False):
            with suppress(FileNotFoundError):
                os.rmdir(folder)
        return True


def _join_network(namespace: int) -> None:
    """Moves only the calling thread."""
    if _LIBC.setns(namespace, _CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "cannot enter the network of a host")


COORDINATORS = tuple(Host(f"n{number}", f"10.0.0.1{number}") for number in (1, 2, 3))
JAVA_WORKERS = (Host("w1", "10.0.0.21"), Host("w2", "10.0.0.22"))
PYTHON_WORKER = Host("p1", "10.0.0.23")
WORKERS = (*JAVA_WORKERS, PYTHON_WORKER)
NODES = (*COORDINATORS, *WORKERS)
PROXY = Host("lb", "10.0.0.30")
# The machine of the operator. It also has the clients, the ledger, and the switch of the network.
DESK = Host("desk", "10.0.0.40")
HOSTS = (DESK, PROXY, *NODES)
