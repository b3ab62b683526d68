"""Questions to the cluster, over HTTPS from the machine of the operator."""

import http.client
import json
import ssl
from contextlib import closing
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from hosts import HostsError, wait_until
from hosts.guide import HOME
from hosts.host import COORDINATORS, DESK, PROXY, WORKERS, Host

CLIENT_PORT = 8080
ADMIN_PORT = 8081
REQUEST_SECONDS_MAX = 30
# Seconds between two questions to a node that starts. Each costs it a TLS handshake.
GENTLE_PAUSE = 1


@dataclass(frozen=True)
class Answer:
    status: int
    text: str

    @property
    def json(self) -> Any:
        return json.loads(self.text)


@dataclass(frozen=True)
class Roles:
    """The coordinators, by their role in the log that takes messages."""

    leader: Host
    follower: Host
    other: Host


def authorities() -> Path:
    return DESK.file(f"{HOME}/cluster/authorities.pem")


class Connection:
    """A connection to a port of a host, which can carry one request after the other."""

    def __init__(self, host: Host, port: int, tls: bool = True) -> None:
        self._host = host
        self._http = http.client.HTTPConnection(host.full_name, port)
        # It would connect again in the network of this machine.
        self._http.auto_open = 0
        self._http.sock = plain = DESK.open_socket()
        try:
            plain.settimeout(REQUEST_SECONDS_MAX)
            plain.connect((host.address, port))
            if tls:
                trust = _trust(host == PROXY)
                self._http.sock = trust.wrap_socket(plain, server_hostname=host.full_name)
        except OSError:
            self.close()
            raise

    def request(self, method: str, path: str, body: str = "") -> Answer:
        """A body is JSON, or else text of the rule language."""
        kind = "application/json" if body.startswith("{") else "text/x-distric"
        try:
            self._http.request(method, path, body, {"X-API-Key": _key(), "Content-Type": kind})
            response = self._http.getresponse()
            return Answer(response.status, response.read().decode())
        except http.client.HTTPException as error:
            raise ConnectionError(f"the answer of {self._host} is incomplete: {error!r}") from error

    def close(self) -> None:
        self._http.close()


def request(
    host: Host, method: str, path: str, body: str = "", port: int = ADMIN_PORT, tls: bool = True
) -> Answer:
    """Sends a request on a new connection."""
    with closing(Connection(host, port, tls)) as connection:
        return connection.request(method, path, body)


def expect(host: Host, method: str, path: str, body: str = "") -> Any:
    """Returns the JSON of a successful answer."""
    answer = request(host, method, path, body)
    if answer.status >= 300:
        raise ConnectionError(f"{host} answers {path} with {answer.status}: {answer.text[:600]}")
    return answer.json


def status(host: Host) -> Any:
    return expect(host, "GET", "/api/v1/cluster/status")


def findings(host: Host) -> list[str]:
    """Returns the problems that distric doctor would print."""
    answer = expect(host, "GET", "/api/v1/cluster/findings")
    return [finding["what"] for finding in answer["findings"]]


def leaders(host: Host) -> dict[str, str | None]:
    return {group["id"]: group["leader"] for group in status(host)["groups"]}


def roles() -> Roles:
    name = leaders(COORDINATORS[0])["tasks-0"]
    return Roles(*sorted(COORDINATORS, key=lambda host: host.name != name))


def is_ready(host: Host, tls: bool = True) -> bool:
    return request(host, "GET", "/health/ready?namespaces=true", tls=tls).status == 200


def has_all_workers() -> bool:
    nodes = expect(COORDINATORS[0], "GET", "/api/v1/cluster/nodes")["nodes"]
    active = [node for node in nodes if node["status"] == "active"]
    return len([node for node in active if node["node_type"] == "worker"]) >= len(WORKERS)


def certificate_ends() -> dict[str, str]:
    nodes = expect(COORDINATORS[0], "GET", "/api/v1/cluster/nodes")["nodes"]
    return {node["node_id"]: node.get("certificate_expires_at") or "" for node in nodes}


def await_calm() -> None:
    """Waits until all coordinators are ready, agree on the leaders, and can lose one of them."""

    def is_calm() -> bool:
        known = [leaders(host) for host in COORDINATORS]
        if None in known[0].values() or known.count(known[0]) < len(known):
            return False
        return all(is_ready(it) and status(it)["survives_failures"] == 1 for it in COORDINATORS)

    wait_until("the cluster is healthy", is_calm, pause=GENTLE_PAUSE)


def certificate(host: Host) -> bytes:
    """Returns the certificate that a coordinator shows to a new connection."""
    with DESK.open_socket() as plain:
        plain.settimeout(REQUEST_SECONDS_MAX)
        plain.connect((host.address, CLIENT_PORT))
        with _trust(False).wrap_socket(plain, server_hostname=host.full_name) as secure:
            return secure.getpeercert(binary_form=True) or b""


@cache
def _key() -> str:
    if not DESK.is_up():
        raise HostsError("the hosts do not run; start them with 'scripts/hosts-test up'")
    return DESK.file(f"{HOME}/cluster/admin.key").read_text().strip()


@cache
def _trust(proxy: bool) -> ssl.SSLContext:
    file = PROXY.file("/etc/haproxy/site.crt") if proxy else authorities()
    context = ssl.create_default_context(cafile=file)
    if not proxy:
        # The default of Python 3.13.
        context.verify_flags |= ssl.VERIFY_X509_STRICT
    return context
