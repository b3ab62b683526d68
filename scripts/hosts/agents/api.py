"""Requests to the coordinator, from its own host."""

import http.client
import json
import ssl
from contextlib import closing
from typing import Any

from hosts import HostsError, wait_until
from hosts.agents.machines import COORDINATOR

WAIT_SECONDS_MAX = 300
_PORT = 8080


def request(method: str, path: str, body: str = "") -> Any:
    """A body is JSON, or else text of the rule language."""
    folder = COORDINATOR.file("/root/cluster")
    trust = ssl.create_default_context(cafile=folder / "authorities.pem")
    headers = {
        "X-API-Key": (folder / "admin.key").read_text().strip(),
        "Content-Type": "application/json" if body.startswith("{") else "text/x-distric",
    }
    with closing(http.client.HTTPConnection(COORDINATOR.full_name, _PORT)) as connection:
        # It would connect again in the network of this machine.
        connection.auto_open = 0
        connection.sock = plain = COORDINATOR.open_socket()
        plain.settimeout(60)
        plain.connect(("127.0.0.1", _PORT))
        connection.sock = trust.wrap_socket(plain, server_hostname=COORDINATOR.full_name)
        connection.request(method, "/api/v1" + path, body, headers)
        response = connection.getresponse()
        text = response.read().decode()
    if response.status >= 300:
        raise ConnectionError(f"{path} has the status {response.status}: {text[:2000]}")
    return json.loads(text)


class Instance:
    """Starts a workflow."""

    def __init__(self, workflow: str, **parameters: object) -> None:
        self.workflow = workflow
        answer = request("POST", f"/workflows/{workflow}/run", json.dumps(parameters))
        self.id: str = answer["instances"][0]

    def get(self) -> Any:
        return request("GET", f"/instances/{self.id}")

    def task(self) -> Any:
        """Returns its first task, with the log."""
        return request("GET", f"/tasks/{self.get()['tasks'][0]['task_instance_id']}")

    def cancel(self) -> None:
        request("POST", f"/instances/{self.id}/cancel", "{}")

    def await_log(self, text: str) -> None:
        wait_until(f"the log has '{text}'", lambda: text in str(self.task()), WAIT_SECONDS_MAX, 1)

    def expect(self, status: str = "completed") -> Any:
        """Waits for its end, and returns its first task."""
        wait_until(
            f"{self.workflow} {self.id} has ended",
            lambda: self.get()["status"] not in ("running", "compensating"),
            WAIT_SECONDS_MAX,
            1,
        )
        if self.get()["status"] != status:
            raise HostsError(f"{self.workflow} is not {status}: {str(self.get())[:4000]}")
        return self.task()
