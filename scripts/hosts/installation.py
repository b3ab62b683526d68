"""Prepares the hosts as the manual expects them, and then follows the manual."""

import shutil
from pathlib import Path

from hosts import FOLDER, TOP, HostsError, cluster, guide, network, output, say, wait_until
from hosts.guide import HOME, USER
from hosts.host import COORDINATORS, DESK, HOSTS, NODES, PROXY, PYTHON_WORKER

COMMANDS_MAX = 15
_GUIDE = "operate/deployment.md"
_CATALOG = f"""
rule order {{ when kind == "order"  run book {{ id: id }} }}

workflow book {{
  input {{ id: string }}
  task java: http.post {{ url: "http://{DESK.full_name}:9000/java", body: {{ id: input.id }} }}
    with {{ timeout: 20s, retry: {{ attempts: 10 }} }}
  task python: ledger.book {{ url: "http://{DESK.full_name}:9000/python", id: input.id }} after java
    with {{ timeout: 20s, retry: {{ attempts: 10 }} }}
}}
"""
_WORKER_UNIT = """[Service]
User=app
EnvironmentFile=/etc/distric/worker.env
ExecStart={python} /opt/worker/worker.py
"""


def up(package: Path) -> None:
    programs = Path(output(TOP / "config/tools/find-host-programs").strip()).resolve()
    python = Path(output(TOP / "config/tools/find-python").strip())
    python = python.parent.resolve() / python.name
    prefixes = output(python, "-c", "import sys; print(sys.prefix); print(sys.base_prefix)")
    shared = sorted({Path(line) for line in prefixes.splitlines()} - {Path("/usr")})
    say("starting the hosts " + ", ".join(map(str, HOSTS)))
    for host in HOSTS:
        host.boot(programs, shared if host == PYTHON_WORKER else [])
    network.connect()
    _allow_ssh()
    shutil.copy(package, DESK.file(f"{HOME}/distric_VERSION_amd64.deb"))
    _install_cluster()
    _install_python_worker(python)
    _install_proxy()
    cluster.expect(COORDINATORS[0], "POST", "/api/v1/catalog", _CATALOG)
    wait_until("all workers are active", cluster.has_all_workers)


def down() -> None:
    for host in HOSTS:
        host.power_off()
    shutil.rmtree(FOLDER, ignore_errors=True)


def _allow_ssh() -> None:
    """Gives the operator an account with sudo on each node, and a key for it."""
    for host in (DESK, *NODES):
        host.run(f"useradd --create-home --password '*' {USER}")
        host.write("/etc/sudoers", f"{USER} ALL=(ALL) NOPASSWD: ALL\n")
    DESK.write("/etc/ssh/ssh_config", "StrictHostKeyChecking accept-new\nLogLevel ERROR\n")
    key = guide.as_user("ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; cat .ssh/*.pub")
    for host in NODES:
        host.write(f"{HOME}/.ssh/authorized_keys", key)
        host.write("/etc/ssh/sshd_config", "Subsystem sftp internal-sftp\n")
        host.run(
            "ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key\n"
            "id sshd || useradd --system sshd\n"
            "mkdir -p /run/sshd\n"
            "systemd-run --service-type=notify /usr/sbin/sshd -D"
        )


def _install_cluster() -> None:
    statements = guide.statements(_GUIDE, "A cluster with systemd")
    count = sum(statement.count() for statement in statements)
    if count > COMMANDS_MAX:
        raise HostsError(f"docs/{_GUIDE} needs {count} commands; the limit is {COMMANDS_MAX}")
    *steps, status = statements
    for step in steps:
        step.run()
    # The guide says that its last command needs some seconds until it shows a leader.
    cluster.await_calm()
    print(status.run())
    say(f"the cluster runs after {count} commands, with each round of a loop counted")


def _install_python_worker(python: Path) -> None:
    PYTHON_WORKER.run("id app || useradd --system app")
    for statement in guide.statements(_GUIDE, "Add a worker in Python or TypeScript"):
        statement.run()
    (wheel,) = DESK.file("/usr/lib/distric/libraries/python").glob("*.whl")
    shutil.copy(wheel, PYTHON_WORKER.file("/root"))
    PYTHON_WORKER.run(f"{python} -m pip install --no-index --no-deps -t /opt/worker /root/*.whl")
    PYTHON_WORKER.write("/opt/worker/worker.py", Path(__file__).with_name("worker.py").read_text())
    PYTHON_WORKER.write("/etc/systemd/system/worker.service", _WORKER_UNIT.format(python=python))
    PYTHON_WORKER.run("systemctl start worker")


def _install_proxy() -> None:
    page = "operate/load-balancer.md"
    (configuration,) = guide.blocks(page, "Put a load balancer in front of a cluster")
    PROXY.write("/etc/haproxy/haproxy.cfg", configuration)
    PROXY.write("/etc/haproxy/authorities.pem", cluster.authorities().read_text())
    PROXY.run(
        "cd /etc/haproxy\n"
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=site"
        f" -addext subjectAltName=DNS:{PROXY.full_name} -keyout site.key -out site.crt\n"
        "cat site.crt site.key >site.pem\n"
        "id haproxy || useradd --system --user-group haproxy\n"
        "systemctl restart haproxy"
    )
