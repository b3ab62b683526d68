"""The usual jobs of an operator, with the commands of the manual."""

from hosts import guide
from hosts.agents import api
from hosts.agents.installation import GUIDE
from hosts.agents.machines import COORDINATOR, WEB
from hosts.agents.steps import PLAIN, ROOT, add_command, await_output, require, run, same, start

_CONTROL = "Package: sample\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: none\n"


def _ask(command: str) -> str:
    """Repeats a command that has not reached the node: a busy machine can be too slow for TLS."""
    once = f"{command.strip()} && exit; [ $? = 7 ] || exit 1"
    return COORDINATOR.run(f"for try in 1 2 3; do {once}; done; exit 7")


def first_command() -> None:
    create, call = guide.blocks(GUIDE, "Add a command")
    WEB.run(f"cd; {create}")
    start("uptime").expect()
    printed = _ask(call)
    require(WEB.full_name in printed, f"the output does not name the host: {printed}")
    # The later commands read and delete files of the host.
    WEB.run(
        "sed -i 's/# isolatedCommands/isolatedCommands/' /etc/distric/agent.yaml\n"
        "systemctl restart distric-agent"
    )
    same("distric-agent\n", run("user", "id -un", folder=PLAIN))


def services() -> None:
    script, install = guide.blocks(GUIDE, "Run a command as root")
    WEB.write("/root/host.restart.sh", script)
    before = WEB.run(f"cd; {install}cat /run/nginx.pid")
    start("restart", '{ unit: "nginx" }').expect()
    require(before != WEB.run("cat /run/nginx.pid"), "nginx has not restarted")
    run("daemon", "systemd-run --unit sample sleep 3600")
    WEB.run("systemctl is-active sample; systemctl stop sample")


def files() -> None:
    WEB.run(
        "install -d -o distric-agent /var/log/app; touch /var/log/app/old.gz\n"
        "touch -d '-9 days' /tmp/old /var/tmp/old"
    )
    logs = "find /var/log/app -name '*.gz' -print -delete"
    same("/var/log/app/old.gz\n", run("clean_log", logs, folder=PLAIN))
    same("/tmp/old\n", run("see_tmp", "ls /tmp/old", folder=PLAIN))
    temporary = "find /tmp /var/tmp -type f -mtime +7 -print -delete"
    same("/tmp/old\n/var/tmp/old\n", run("clean_tmp", temporary))


def package() -> None:
    WEB.write("/srv/sample/DEBIAN/control", _CONTROL)
    WEB.run("dpkg-deb --build /srv/sample")
    run("install", "apt-get install -y /srv/sample.deb")
    same("installed", WEB.run("dpkg-query -Wf '${db:Status-Status}' sample"))


def upgrade() -> None:
    (script,) = guide.blocks(GUIDE, "Upgrade DistriC by a command")
    process = "systemctl show -p MainPID distric-agent"
    before = WEB.run(f"ln -sf /packages/2.deb /var/cache/distric.deb; {process}")
    run("upgrade", script)
    same("2 installed", WEB.run("dpkg-query -Wf '${Version} ${db:Status-Status}' distric"))
    require(before != WEB.run(process), "the upgrade has not restarted the agent")
    same(1, WEB.run("journalctl -t distric-root").count("host.upgrade.sh starts"))


def reboot() -> None:
    blocks = guide.blocks("recipes/reboot.md", "Reboot a host once, and go on")
    catalog, boot_id, script = blocks
    add_command("boot_id", boot_id, PLAIN)
    add_command("uptime", "cat /proc/uptime", PLAIN)
    add_command("reboot", script)
    api.request("POST", "/catalog", catalog.partition("\ntest ")[0])
    boots = WEB.boots()
    api.Instance("reboot", host=WEB.full_name).expect()
    same(boots + 1, WEB.boots())


def careless_reboot() -> None:
    """The task has no at_most_once, and only the mark on disk tells that it has begun."""
    add_command("careless", "systemctl stop distric-agent; systemctl reboot; sleep 600")
    boots = WEB.boots()
    task = start("careless", "with { retry: { attempts: 3 } }").expect("failed")
    same("worker_lost", task["error"]["code"])
    same(boots + 1, WEB.boots())


def removal() -> None:
    revoke, purge = guide.blocks(GUIDE, "Remove a host")
    _ask(revoke)
    await_output("revoked", "journalctl -u distric-agent -p err | grep -o revoked | head -n 1")
    # Between two restarts, the state would be "activating".
    await_output("failed", "systemctl show --value -p ActiveState distric-agent")
    WEB.run(purge)
    own = " ".join(f"! -path '{folder}/*'" for folder in (ROOT, PLAIN, "/etc/distric/secrets"))
    same("", WEB.run(f"find /etc/distric -type f {own}"))
    same("", WEB.run("find /run /var/lib -maxdepth 1 -name 'distric-root*'"))
