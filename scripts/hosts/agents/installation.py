"""Builds two versions of the package, and installs the first one by the guide."""

import os
import shutil
import time
from pathlib import Path

from hosts import TOP, HostsError, guide, output, say, wait_until
from hosts.agents import api, machines
from hosts.agents.machines import COORDINATOR, PACKAGES, WEB

GUIDE = "operate/agents.md"


def up(jar: Path) -> None:
    _build(jar)
    say("booting the hosts")
    machines.up()
    for machine in machines.MACHINES:
        machine.run("ln -s /packages/1.deb /root/distric_VERSION_amd64.deb")
    say("installing the coordinator")
    COORDINATOR.run(
        "cd; apt-get install -y /packages/1.deb\n"
        "echo 'DISTRIC_JAVA_OPTS=-Xmx512m -XX:+UseSerialGC' >>/etc/default/distric\n"
        f"distric cluster init --out cluster --coordinators {COORDINATOR.full_name}\n"
        f"sh cluster/{COORDINATOR.full_name}/install"
    )
    say("installing the agent")
    create, install = guide.blocks(GUIDE, "Add a host")
    COORDINATOR.run(f"cd; {create}")
    name = WEB.full_name
    shutil.copytree(COORDINATOR.file(f"/root/cluster/{name}"), WEB.file(f"/root/{name}"))
    WEB.run(f"cd; {install}")
    wait_until(
        "the agent is connected",
        lambda: name in str(api.request("GET", "/workers")),
        api.WAIT_SECONDS_MAX,
        1,
    )


def _build(jar: Path) -> None:
    """Leaves out the libraries, the start-up caches and the compression, which take minutes."""
    if not jar.is_file():
        raise HostsError(f"there is no jar '{jar}'; build it with './distric version'")
    say(f"building the Debian packages from {jar}")
    folder, libraries, scripts = PACKAGES / "folder", PACKAGES / "none", TOP / "deploy/packages"
    libraries.mkdir(parents=True)
    variables = {**os.environ, "SOURCE_DATE_EPOCH": str(int(time.time()))}
    output(scripts / "folder", folder, jar, libraries, "--no-caches", variables=variables)
    # Each process of the hosts ends before the optimizing compiler pays off.
    with (folder / "lib/jvm.options").open("a") as options:
        options.write("\n-XX:TieredStopAtLevel=1\n")
    for version in "1", "2":
        package = PACKAGES / f"{version}.deb"
        output(scripts / "debian-package", folder, version, package, "0", variables=variables)
    shutil.rmtree(folder)
