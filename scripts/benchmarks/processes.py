"""Child processes, and what Linux knows about them."""

import os
import signal
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TypeVar

from benchmarks import BenchmarkError

STOP_SECONDS_MAX = 60
WAIT_SECONDS_MAX = 180
_LAUNCHER_VARIABLES = ("DISTRIC_JAVA_OPTS", "DISTRIC_AOT")
_Self = TypeVar("_Self", bound="Process")


def environment(more: Mapping[str, str] | None = None) -> dict[str, str]:
    """Returns the variables of this process, without those that would configure a node."""
    inherited = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith("DISTRIC") or name in _LAUNCHER_VARIABLES
    }
    return inherited | dict(more or {})


def output(command: Sequence[str | Path], variables: Mapping[str, str] | None = None) -> str:
    """Runs a program to its end, and returns what it has printed."""
    done = subprocess.run(command, capture_output=True, text=True, env=environment(variables))
    if done.returncode != 0:
        words = " ".join(str(word)[-80:] for word in command)
        raise BenchmarkError(f"'{words}' has failed:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
    return done.stdout


def wait_until(what: str, condition: Callable[[], object], every: float = 0.05) -> float:
    """Returns the seconds until a condition holds. An error of the network counts as 'not yet'."""
    began = time.monotonic()
    while time.monotonic() < began + WAIT_SECONDS_MAX:
        with suppress(OSError):
            if condition():
                return time.monotonic() - began
        time.sleep(every)
    raise BenchmarkError(f"waited {WAIT_SECONDS_MAX} s until {what}")


class Process:
    """A program that writes to a log. The end of a with block kills it and its children."""

    def __init__(
        self, command: Sequence[str | Path], log: Path, variables: Mapping[str, str] | None = None
    ) -> None:
        self.command = command
        self.log = log
        self.variables = environment(variables)
        self.start()

    def __enter__(self: _Self) -> _Self:
        return self

    def __exit__(self, *failure: object) -> None:
        self.kill()

    def start(self) -> None:
        with self.log.open("a") as log:
            self._child = subprocess.Popen(
                self.command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=self.variables
            )

    @property
    def pid(self) -> int:
        return self._child.pid

    def is_running(self) -> bool:
        return self._child.poll() is None

    def require_running(self) -> None:
        if not self.is_running():
            end = self.log.read_text(errors="replace")[-2000:]
            raise BenchmarkError(f"a process has ended; the end of {self.log}:\n{end}")

    def wait_until(self, what: str, condition: Callable[[], object]) -> float:
        """Waits for a condition, and fails at once if the process ends."""

        def holds() -> object:
            self.require_running()
            return condition()

        return wait_until(what, holds)

    def wait(self) -> None:
        self._child.wait()

    def pause(self) -> None:
        self._signal(signal.SIGSTOP)

    def resume(self) -> None:
        self._signal(signal.SIGCONT)

    def kill(self) -> None:
        self._signal(signal.SIGKILL)
        self._child.wait()

    def stop(self) -> None:
        """Asks the program to end, as a service manager would."""
        self._child.terminate()
        with suppress(subprocess.TimeoutExpired):
            self._child.wait(STOP_SECONDS_MAX)
        self.kill()

    def _signal(self, number: int) -> None:
        for pid in _family(self.pid) if self.is_running() else []:
            with suppress(ProcessLookupError):
                os.kill(pid, number)

    def cpu_seconds(self) -> float:
        """Returns the CPU time of the process and its children."""
        self.require_running()
        # The clock of another process, as clock_getcpuclockid(3) returns it.
        return sum(time.clock_gettime(~pid << 3 | 2) for pid in _family(self.pid))

    def compiler_seconds(self) -> float:
        """Returns the CPU time of the threads in which a JVM compiles."""
        ticks = 0
        for thread in Path(f"/proc/{self.pid}/task").iterdir():
            with suppress(FileNotFoundError, ProcessLookupError):
                name, _, fields = (thread / "stat").read_text().rpartition(")")
                if "CompilerThre" in name:
                    ticks += sum(map(int, fields.split()[11:13]))
        return ticks / os.sysconf("SC_CLK_TCK")

    def resident_mebibytes(self) -> float:
        """Returns the resident memory of the process and its children, with shared pages."""
        self.require_running()
        pages = (Path(f"/proc/{pid}/statm").read_text().split()[1] for pid in _family(self.pid))
        return sum(map(int, pages)) * os.sysconf("SC_PAGE_SIZE") / 2**20

    def count(self, entries: str) -> int:
        """Counts the threads (`task`) or the file descriptors (`fd`)."""
        return len(os.listdir(f"/proc/{self.pid}/{entries}"))

    def pin(self, core: int) -> None:
        """Lets all threads run on one core. New threads inherit this."""
        for thread in os.listdir(f"/proc/{self.pid}/task"):
            with suppress(ProcessLookupError):
                os.sched_setaffinity(int(thread), {core})

    def jdk_tool(self, name: str) -> Path:
        """Returns a program of the JDK that runs this process."""
        return Path(f"/proc/{self.pid}/exe").resolve().with_name(name)

    def jcmd(self, *command: str) -> str:
        return output([self.jdk_tool("jcmd"), str(self.pid), *command])


def _family(pid: int) -> list[int]:
    children: list[str] = []
    with suppress(OSError):
        for thread in os.listdir(f"/proc/{pid}/task"):
            with suppress(OSError):
                children += Path(f"/proc/{pid}/task/{thread}/children").read_text().split()
    return [pid, *(member for child in children for member in _family(int(child)))]
