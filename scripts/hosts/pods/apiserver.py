"""A real API server of Kubernetes on 127.0.0.1."""

import json
import socket
import ssl
import subprocess
from contextlib import ExitStack, closing
from http.client import HTTPSConnection
from pathlib import Path
from typing import Any

from hosts import HostsError, output, wait_until
from hosts.pods import SECONDS_MAX

_TOKEN = "test"


class ApiServer:
    """Stores objects, and runs no pod. Its programs must be on the PATH."""

    def __init__(self, folder: Path) -> None:
        self.config = folder / "config"
        self._folder = folder
        self._authority = folder / "apiserver.crt"
        self._processes: dict[str, subprocess.Popen[bytes]] = {}
        self._port, store_port, peer_port = _free_ports(3)
        store, key = f"http://127.0.0.1:{store_port}", folder / "key"
        (folder / "token").write_text(f"{_TOKEN},admin,admin,system:masters\n")
        output("openssl", "genrsa", "-out", key, "2048")
        self._write_config()
        self._start(
            "etcd",
            f"--data-dir={folder / 'etcd'}",
            f"--listen-client-urls={store}",
            f"--advertise-client-urls={store}",
            f"--listen-peer-urls=http://127.0.0.1:{peer_port}",
        )
        self._start(
            "kube-apiserver",
            f"--etcd-servers={store}",
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            f"--secure-port={self._port}",
            f"--cert-dir={folder}",
            f"--token-auth-file={folder / 'token'}",
            "--service-account-issuer=https://localhost",
            f"--service-account-key-file={key}",
            f"--service-account-signing-key-file={key}",
            "--service-cluster-ip-range=10.0.0.0/24",
            "--disable-admission-plugins=ServiceAccount",
        )

    def await_ready(self) -> None:
        def is_ready() -> bool:
            self.check()
            return self._request("GET", "/readyz", None)[0] == 200

        wait_until("the API server is ready", is_ready, SECONDS_MAX, 0.5)

    def start_controllers(self) -> None:
        """From then on, Kubernetes creates and deletes the objects of pods and their claims."""
        self._start(
            "kube-controller-manager",
            f"--kubeconfig={self.config}",
            "--controllers=statefulset,deployment,replicaset,pvc-protection",
            "--leader-elect=false",
            "--secure-port=0",
        )

    def check(self) -> None:
        for program, process in self._processes.items():
            if process.poll() is not None:
                log = (self._folder / f"{program}.log").read_text()
                raise HostsError(f"{program} has ended:\n{log[-3000:]}")

    def call(self, method: str, path: str, body: object = None) -> Any:
        """Returns the answer, or None if the object does not exist."""
        status, text = self._request(method, path, body)
        if status == 404:
            return None
        if status >= 300:
            raise HostsError(f"the API server answers {method} {path} with {status}: {text}")
        return json.loads(text)

    def kubectl(self, *arguments: str | Path, text: str = "") -> str:
        cache = f"--cache-dir={self._folder / 'cache'}"
        return output("kubectl", f"--kubeconfig={self.config}", cache, *arguments, text=text)

    def helm(self, *arguments: str | Path) -> str:
        return output("helm", f"--kubeconfig={self.config}", *arguments)

    def get(self, kind: str, name: str, namespace: str) -> Any:
        return json.loads(self.kubectl("get", kind, name, "-n", namespace, "-o", "json"))

    def stop(self) -> None:
        for process in reversed(self._processes.values()):
            # The data is deleted anyway, and a graceful stop of the API server takes many seconds.
            process.kill()
            process.wait()

    def _request(self, method: str, path: str, body: object) -> tuple[int, str]:
        trust = ssl.create_default_context(cafile=self._authority)
        kind = "merge-patch+json" if method == "PATCH" else "json"
        headers = {"Authorization": f"Bearer {_TOKEN}", "Content-Type": f"application/{kind}"}
        with closing(HTTPSConnection("127.0.0.1", self._port, timeout=90, context=trust)) as link:
            link.request(method, path, None if body is None else json.dumps(body), headers)
            answer = link.getresponse()
            return answer.status, answer.read().decode()

    def _write_config(self) -> None:
        url = f"https://127.0.0.1:{self._port}"
        cluster = {"server": url, "certificate-authority": str(self._authority)}
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "test",
            "clusters": [{"name": "test", "cluster": cluster}],
            "users": [{"name": "test", "user": {"token": _TOKEN}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
        }
        self.config.write_text(json.dumps(config))
        self.config.chmod(0o600)

    def _start(self, program: str, *arguments: str) -> None:
        with (self._folder / f"{program}.log").open("w") as log:
            command = [program, *arguments]
            self._processes[program] = subprocess.Popen(command, stdout=log, stderr=log)


def _free_ports(count: int) -> list[int]:
    with ExitStack() as held:
        servers = [held.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [server.getsockname()[1] for server in servers]
