"""An installation of the chart, which the commands of the guide change."""

import os
import re
import shlex
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from hosts import TOP, HostsError, guide, output, say, wait_until
from hosts.pods import SECONDS_MAX
from hosts.pods.apiserver import ApiServer
from hosts.pods.clients import Clients
from hosts.pods.container import Container, new_folder
from hosts.pods.image import CHART
from hosts.pods.kubelet import Kubelet, Machine

_GUIDE = "operate/kubernetes.md"
_EXEC = re.compile(r"kubectl -n distric exec (\S+) -- +(.*?)(?: > (\S+))?")
_CONTROLLERS = {"coordinator": "statefulsets", "worker": "deployments"}
# The clients and the kubelet of the test speak plain HTTP.
_PLAIN = "coordinators.config.http.behindProxy=true"
_LEAN = "workers.replicas=1,workers.minReadySeconds=0,coordinators.minReadySeconds=0"


@dataclass(frozen=True)
class Shape:
    replicas: int
    previous: bool = False
    """Whether it has the chart and the jar of the previous release."""
    full_heaps: bool = False
    """Whether the JVMs have their real options, and fill their heaps at the start."""


def create_keys(folder: Path, names: list[str]) -> str:
    """Runs the commands of the manual with other names, and returns the API key."""
    script = "".join(guide.blocks("operate/tls.md", "Keys and certificates"))
    script = re.sub(r"^(coordinators|workers)=.*", "", script, flags=re.M)
    output("env", "-C", folder, "sh", "-ec", "\n".join([*names, script]))
    return (folder / "http-key").read_text().strip()


class Installation:
    def __init__(self, machine: Machine, shape: Shape, cleanup: ExitStack) -> None:
        self._folder = new_folder()
        (self._folder / "deploy").symlink_to(TOP / "deploy")
        self._server = ApiServer(new_folder())
        cleanup.callback(self._server.stop)
        commands = [it.text for it in guide.statements(_GUIDE, "Install on Kubernetes with Helm")]
        self.key = create_keys(self._folder, [it for it in commands if re.match(r"\w+=", it)])
        self._server.await_ready()
        self._server.start_controllers()
        self.kubelet = Kubelet(self._server, machine, shape.full_heaps)
        cleanup.callback(self.kubelet.stop)
        self.clients = Clients(self.key, self._ready)
        cleanup.callback(self.clients.close)
        for command in commands:
            if " create " in command:
                self.run(command)
        image = machine.previous_image if shape.previous else machine.image
        chart = shlex.quote(str(image.sources / CHART))
        values = f"{_LEAN},coordinators.replicas={shape.replicas}"
        if not shape.previous:
            values += f",{_PLAIN}"
        self.run(f"helm install distric {chart} -n distric --set {values}")
        self.await_rollout()
        self.clients.apply()

    def coordinators(self) -> list[Container]:
        return [pod.container for pod in self.kubelet.pods("coordinator")]

    def follow(self, heading: str) -> None:
        """Runs the commands below a heading of the guide."""
        for statement in guide.statements(_GUIDE, heading):
            self.run(statement.text)
        self.await_rollout()

    def upgrade(self, values: str) -> None:
        self.run(f"helm upgrade distric {CHART} -n distric --reuse-values --set {_PLAIN},{values}")
        self.await_rollout()

    def run(self, command: str) -> None:
        say(f"$ {command}")
        if inside := _EXEC.fullmatch(command):
            (pod,) = self.kubelet.pods(inside[1])
            printed = pod.container.run(*shlex.split(inside[2]))
            if inside[3]:
                (self._folder / inside[3]).write_text(printed)
        elif " rollout status " in command:
            self.await_rollout()
        else:
            # No variable of the user may lead the clients to another cluster.
            variables = {
                "PATH": os.environ["PATH"],
                "HOME": str(self._folder),
                "KUBECONFIG": str(self._server.config),
            }
            output("env", "-C", self._folder, "sh", "-ec", command, variables=variables)

    def await_rollout(self) -> None:
        try:
            wait_until("all pods are up to date and ready", self._is_rolled_out, SECONDS_MAX, 1)
        except HostsError:
            for pod in self.kubelet.pods():
                say(f"  {pod.container.name} answers {pod.last_answer}")
            raise

    def _is_rolled_out(self) -> bool:
        self.kubelet.check()
        for component, kind in _CONTROLLERS.items():
            path = f"/apis/apps/v1/namespaces/distric/{kind}/distric-{component}"
            found = self._server.call("GET", path)
            ready = [pod.ready for pod in self.kubelet.pods(component)]
            if not _is_current(found) or ready != [True] * found["spec"]["replicas"]:
                return False
        return True

    def _ready(self) -> list[Container]:
        return [pod.container for pod in self.kubelet.pods("coordinator") if pod.ready]


def _is_current(controller: Any) -> bool:
    status = controller["status"]
    counts = {status.get(name) for name in ("replicas", "updatedReplicas", "readyReplicas")}
    is_seen = status.get("observedGeneration") == controller["metadata"]["generation"]
    return is_seen and counts == {controller["spec"]["replicas"]}
