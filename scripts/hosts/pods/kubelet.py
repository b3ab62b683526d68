"""Takes the place of the scheduler and the kubelet: runs the pods that the controllers create."""

import base64
import re
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from hosts import HostsError, say
from hosts.pods.apiserver import ApiServer
from hosts.pods.container import Container, Plan, new_folder
from hosts.pods.image import PREVIOUS, QUICK_JVM, Image
from hosts.pods.network import Network

CORE = "/api/v1/namespaces/distric"
_DOMAIN = "distric.svc.cluster.local"
_RESOLVER = f"search {_DOMAIN} svc.cluster.local cluster.local\noptions ndots:5"


@dataclass(frozen=True)
class Machine:
    network: Network
    image: Image
    previous_image: Image


@dataclass
class Pod:
    spec: Any
    container: Container
    ready: bool = False
    deleted: threading.Event = field(default_factory=threading.Event)
    last_answer: str = ""
    crashed: bool = False

    def crash(self) -> None:
        """Kills the node. Its pod stays until somebody deletes it."""
        self.crashed, self.ready = True, False
        self.container.process.kill()


def memory_limit(spec: Any) -> int:
    limit = spec["containers"][0]["resources"]["limits"]["memory"]
    return int(limit[:-2]) << {"Mi": 20, "Gi": 30}[limit[-2:]]


class Kubelet:
    """An exit or a failed liveness probe fails the test. Only a worker may start again, while
    coordinators of the previous release refuse its certificate."""

    def __init__(self, server: ApiServer, machine: Machine, full_heaps: bool) -> None:
        self.failed_hooks: list[str] = []
        self._server = server
        self._machine = machine
        self._full_heaps = full_heaps
        self._pods: dict[str, Pod] = {}
        self._seen: set[str] = set()
        self._claims: dict[str, Path] = {}
        self._failures: list[Exception] = []
        self._stopped = threading.Event()
        self._watcher = self._in_thread(self._watch)

    def pods(self, component: str = "") -> list[Pod]:
        found = [pod for pod in list(self._pods.values()) if component in pod.container.name]
        return sorted(found, key=lambda pod: pod.container.name)

    def check(self) -> None:
        self._server.check()
        if self._failures:
            raise HostsError(str(self._failures[0])) from self._failures[0]

    def stop(self) -> None:
        self._stopped.set()
        self._watcher.join()
        for pod in self.pods():
            pod.container.remove()

    def _in_thread(self, work: Callable[..., None], *arguments: object) -> threading.Thread:
        def run() -> None:
            try:
                work(*arguments)
            except Exception as failure:
                self._failures.append(failure)

        thread = threading.Thread(target=run, daemon=True)
        thread.start()
        return thread

    def _watch(self) -> None:
        while not self._stopped.wait(0.5):
            for found in self._server.call("GET", f"{CORE}/pods")["items"]:
                metadata = found["metadata"]
                uid = metadata["uid"]
                if uid not in self._seen:
                    self._start(uid, metadata["name"], found["spec"])
                elif "deletionTimestamp" in metadata and (pod := self._pods.get(uid)):
                    pod.deleted.set()

    def _start(self, uid: str, name: str, spec: Any) -> None:
        security, (container,) = spec["securityContext"], spec["containers"]
        volumes = {}
        for volume in spec["volumes"]:
            if not (folder := self._volume(volume, security["fsGroup"])):
                return
            volumes[volume["name"]] = folder
        binding = {"metadata": {"name": name}, "target": {"name": "test"}}
        if not self._server.call("POST", f"{CORE}/pods/{name}/binding", binding):
            return
        # The JVM would read the limit from its cgroup.
        full = f"-XX:MaxRAM={memory_limit(spec)} -XX:InitialRAMPercentage=100 -XX:+AlwaysPreTouch"
        plan = Plan(
            name=name,
            image=self._machine.previous_image if _is_previous(spec) else self._machine.image,
            arguments=container["args"],
            variables={
                "JDK_JAVA_OPTIONS": full if self._full_heaps else QUICK_JVM,
                **_variables(name, container["env"]),
            },
            user=(security["runAsUser"], security["runAsGroup"]),
            mounts={it["mountPath"]: volumes[it["name"]] for it in container["volumeMounts"]},
            names=[f"{name}.{spec['subdomain']}.{_DOMAIN}"] if "subdomain" in spec else [],
            resolver=_RESOLVER,
        )
        self._seen.add(uid)
        self._pods[uid] = pod = Pod(spec, Container(plan, self._machine.network))
        say(f"  {name} starts at {pod.container.address}, with {container['image']}")
        self._in_thread(self._attend, uid, pod)

    def _volume(self, volume: Any, group: int) -> Path | None:
        """Returns None while the pod has to wait for a claim."""
        if wanted := volume.get("persistentVolumeClaim"):
            claim = self._server.call("GET", f"{CORE}/persistentvolumeclaims/{wanted['claimName']}")
            if not claim or "deletionTimestamp" in claim["metadata"]:
                return None
            folder = self._claims.setdefault(claim["metadata"]["uid"], new_folder(group))
            (folder / "lost+found").mkdir(0o700, exist_ok=True)
            return folder
        folder = new_folder(group)
        (kind,) = volume.keys() - {"name"}
        if kind != "emptyDir":
            for source in volume[kind].get("sources", [volume]):
                for name, content in self._files(source).items():
                    (folder / name).write_bytes(content)
                    (folder / name).chmod(volume[kind]["defaultMode"])
            folder.chmod(0o755)
        return folder

    def _files(self, source: Any) -> dict[str, bytes]:
        if "configMap" in source:
            found = self._server.call("GET", f"{CORE}/configmaps/{source['configMap']['name']}")
            return {name: text.encode() for name, text in found["data"].items()}
        secret = source["secret"]
        name = secret.get("secretName") or secret["name"]
        data = self._server.call("GET", f"{CORE}/secrets/{name}")["data"]
        items = secret.get("items") or [{"key": key, "path": key} for key in data]
        return {item["path"]: base64.b64decode(data[item["key"]]) for item in items}

    def _attend(self, uid: str, pod: Pod) -> None:
        self._report(pod, ready=False)
        self._probe_until_deleted(pod)
        self._report(pod, ready=False)
        pod.deleted.wait()
        if not pod.crashed:
            self._terminate(pod)
        pod.container.remove()
        del self._pods[uid]
        self._server.call("DELETE", f"{CORE}/pods/{pod.container.name}?gracePeriodSeconds=0")

    def _probe_until_deleted(self, pod: Pod) -> None:
        (container,) = pod.spec["containers"]
        ports = {port["name"]: port["containerPort"] for port in container["ports"]}
        afterwards = {"readinessProbe": 0.0, "livenessProbe": 0.0}
        due = {"startupProbe": 0.0} if "startupProbe" in container else afterwards
        failures: dict[str, int] = {}
        while not pod.deleted.wait(max(0, min(due.values()) - time.monotonic())):
            if pod.crashed:
                return
            if pod.container.process.poll() == 1 and self._is_too_early(pod):
                pod.container.restart()
                failures.clear()
            pod.container.check()
            kind = min(due, key=due.__getitem__)
            probe, get = container[kind], container[kind]["httpGet"]
            due[kind] = time.monotonic() + probe["periodSeconds"]
            seconds = probe["timeoutSeconds"]
            status, text = pod.container.request(ports[get["port"]], get["path"], seconds)
            passed = status == 200
            failures[kind] = 0 if passed else failures.get(kind, 0) + 1
            failed = failures[kind] >= probe["failureThreshold"]
            if kind == "readinessProbe":
                pod.last_answer = text
                if failed if pod.ready else passed:
                    say(f"  {pod.container.name} is {'ready' if passed else 'not ready'}")
                    self._report(pod, ready=passed)
            elif failed:
                raise HostsError(f"the {kind} of {pod.container.name} has failed: {text}")
            elif passed:
                due = afterwards

    def _is_too_early(self, pod: Pod) -> bool:
        is_new_worker = pod in self.pods("worker") and not _is_previous(pod.spec)
        return is_new_worker and any(_is_previous(it.spec) for it in self.pods("coordinator"))

    def _terminate(self, pod: Pod) -> None:
        seconds = pod.spec["terminationGracePeriodSeconds"]
        deadline = time.monotonic() + seconds
        if lifecycle := pod.spec["containers"][0].get("lifecycle"):
            hook = pod.container.start(*lifecycle["preStop"]["exec"]["command"])
            with suppress(subprocess.TimeoutExpired):
                hook.wait(seconds)
            hook.kill()
            # As in Kubernetes, the pod stops nevertheless.
            if hook.wait() != 0:
                say(f"  the hook of {pod.container.name} has failed")
                self.failed_hooks.append(pod.container.name)
        pod.container.stop(max(2, deadline - time.monotonic()))

    def _report(self, pod: Pod, *, ready: bool) -> None:
        pod.ready = ready
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": now}
        status = {"status": {"phase": "Running", "conditions": [condition]}}
        self._server.call("PATCH", f"{CORE}/pods/{pod.container.name}/status", status)


def _is_previous(spec: Any) -> bool:
    return bool(spec["containers"][0]["image"].endswith(f":{PREVIOUS.name}"))


def _variables(pod: str, entries: Any) -> dict[str, str]:
    values: dict[str, str] = {}
    for entry in entries:
        if source := entry.get("valueFrom"):
            value = {"metadata.name": pod}[source["fieldRef"]["fieldPath"]]
        else:
            value = re.sub(r"\$\((\w+)\)", lambda it: values.get(it[1], it[0]), entry["value"])
        values[entry["name"]] = value
    return values
