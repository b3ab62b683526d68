"""Two containers of systemd-nspawn. Their only network is a cable between them."""

import re
import shutil
import subprocess
import zlib
from pathlib import Path

from hosts import TOP, HostsError, output, wait_until
from hosts.host import Host

FOLDER = TOP / "target/agent-hosts"
PACKAGES = FOLDER / "packages"


class Machine(Host):
    """A host with a whole system, which can reboot."""

    @property
    def folder(self) -> Path:
        return FOLDER / self.name

    def power_on(self, image: Path) -> None:
        self.folder.mkdir(parents=True)
        self._group().mkdir()
        unshare = "unshare --mount-proc --net --cgroup --pid --fork"
        join = f'echo $$ >"$0/cgroup.procs" && exec {unshare} "$@"'
        boot = Path(__file__).with_name("boot")
        log = self.folder / "boot.log"
        with log.open("w") as file:
            started = subprocess.Popen(
                ["sh", "-c", join, self._group(), boot, self.name, image, PACKAGES],
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                stdout=file,
                stderr=file,
                start_new_session=True,
            )

        def booted() -> bool:
            if started.poll() is not None:
                raise HostsError(f"the host {self} has not started:\n{log.read_text()}")
            return self.is_up() and self.file("/run/nginx.pid").exists()

        wait_until(f"the host {self} has started", booted, 300)

    def boots(self) -> int:
        return len(list(self._group().glob("boot*")))

    def _process(self) -> int:
        """Finds systemd only after it has entered the container and its own control group."""
        scope = self._group() / f"boot{self.boots()}/payload/init.scope/cgroup.procs"
        for process in scope.read_text().split():
            if re.search(r"NSpid:.*\t1\n", Path(f"/proc/{process}/status").read_text()):
                return int(process)
        raise ProcessLookupError(f"the host {self} does not run")

    def _group(self) -> Path:
        return super()._group().with_name(f"distric-agent-{zlib.crc32(bytes(FOLDER)):08x}-{self}")


COORDINATOR = Machine("n1", "10.0.0.11")
WEB = Machine("web1", "10.0.0.21")
MACHINES = (COORDINATOR, WEB)


def up() -> None:
    image = Path(output(TOP / "config/tools/find-systemd-image").strip()).resolve()
    for machine in MACHINES:
        machine.power_on(image)
    _ip(COORDINATOR, f"link add eth0 type veth peer name eth0 netns {WEB.network()}")
    names = "".join(f"{it.address} {it.full_name} {it.name}\n" for it in MACHINES)
    for machine in MACHINES:
        _ip(machine, f"address add {machine.address}/24 dev eth0")
        _ip(machine, "link set eth0 up")
        _ip(machine, "link set lo up")
        machine.write("/etc/hosts", f"127.0.0.1 localhost\n{names}")
        # Without a server in this file, Netty would choose a public one.
        machine.write("/etc/resolv.conf", "nameserver 127.0.0.1\n")


def down() -> None:
    for machine in MACHINES:
        machine.power_off()
    shutil.rmtree(FOLDER, ignore_errors=True)


def _ip(machine: Machine, words: str) -> None:
    output("nsenter", f"--net={machine.network()}", "ip", *words.split())
