"""Runs the services of the compose file, as `docker-compose config` resolves them."""

import json
import re
import shutil
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from hosts import TOP, HostsError, guide, output, say, wait_until
from hosts.pods import SECONDS_MAX
from hosts.pods.clients import Clients
from hosts.pods.container import Container, Plan, new_folder
from hosts.pods.image import QUICK_JVM, Image
from hosts.pods.installation import create_keys
from hosts.pods.kubelet import Machine


def check(machine: Machine, cleanup: ExitStack) -> None:
    key, project = _prepare()
    plans = {name: _plan(machine.image, project, name) for name in project["services"]}
    running = {name: Container(plan, machine.network) for name, plan in plans.items()}

    @cleanup.callback
    def remove_all() -> None:
        for container in running.values():
            container.remove()

    def coordinators() -> list[Container]:
        return [running[name] for name, it in plans.items() if it.arguments[0] == "coordinator"]

    for container in running.values():
        _await_health(container, project)
    clients = Clients(key, coordinators)
    cleanup.callback(clients.close)
    clients.apply()
    with clients.sending():
        old = coordinators()[0]
        say(f"  creating {old.name} again, with its volume")
        minutes, _, seconds = project["services"][old.name]["stop_grace_period"].rpartition("m")
        old.stop(60 * int(minutes or 0) + int(seconds.removesuffix("s")))
        old.remove()
        running[old.name] = Container(plans[old.name], machine.network)
        _await_health(running[old.name], project)
    clients.check_nothing_is_lost(coordinators())
    running[old.name].run("distric", "cluster", "status")


def _prepare() -> tuple[str, Any]:
    """Follows the guide up to the start. Returns the API key and the resolved file."""
    folder = new_folder()
    shutil.copy(TOP / "deploy/container/compose.yaml", folder)
    (folder / "keys").mkdir()
    statements = guide.statements("operate/deployment.md", "A cluster with Docker Compose")
    commands = [it.text for it in statements if not it.text.startswith("docker ")]
    key = create_keys(folder / "keys", [it for it in commands if re.match(r"\w+=", it)])
    output("env", "-C", folder, "sh", "-ec", "\n".join(commands))
    program = output(TOP / "config/tools/find-compose").strip()
    resolved = output("env", "-i", "-C", folder, program, "config", "--format", "json")
    if key in resolved:
        raise HostsError("the resolved compose file has the API key")
    return key, json.loads(resolved)


def _plan(image: Image, project: Any, name: str) -> Plan:
    service, group = project["services"][name], image.user()[1]
    folders = [it["target"] for it in service["volumes"]]
    folders += [it.partition(":")[0] for it in service["tmpfs"]]
    mounts = {path: new_folder(group) for path in folders}
    for secret in service["secrets"]:
        target = Path("/run/secrets", secret.get("target", secret["source"]))
        mounts[str(target)] = Path(project["secrets"][secret["source"]]["file"])
    return Plan(
        name=name,
        image=image,
        arguments=service["command"],
        variables={"JDK_JAVA_OPTIONS": QUICK_JVM, **service["environment"]},
        user=image.user(),
        mounts=mounts,
        names=[name, *(service["networks"]["default"] or {}).get("aliases", [])],
    )


def _await_health(container: Container, project: Any) -> None:
    _, script = project["services"][container.name]["healthcheck"]["test"]

    def is_healthy() -> bool:
        container.check()
        is_ready = container.request(8080, "/health/ready", 5)[0] == 200
        return is_ready and container.start("/bin/sh", "-c", script).wait(SECONDS_MAX) == 0

    wait_until(f"{container.name} is healthy", is_healthy, SECONDS_MAX, 1)
    say(f"  {container.name} is healthy")
