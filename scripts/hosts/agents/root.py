"""The promises for root commands."""

import json
import uuid

from hosts.agents import api
from hosts.agents.machines import WEB
from hosts.agents.steps import (
    PLAIN,
    ROOT,
    add_command,
    await_no_unit,
    await_output,
    require,
    run,
    same,
    start,
)

_HELD = """echo begin >>/srv/calls
trap 'echo stopped >>/srv/calls; exit 1' TERM
echo "I wait $DISTRIC_INPUT_WORD" >&2
until [ -e /srv/go ]; do sleep 0.3 || true; done
echo end >>/srv/calls
echo done"""
_ALONE = '{ word: secret("word") } with { concurrency: { key: "one", max: 1 }, timeout: 1h }'
_UNDONE = '{ word: secret("word") } undo { task back: host.back } on failure { compensate }'
_SECRET = "Xy-7731-abc"
# Debian always has Perl.
_CLIENT = """$s = IO::Socket::UNIX->new("/run/distric-root.socket") or print($!), exit;
print $s join("", <STDIN>); shutdown $s, 1; print scalar <$s>"""


def streams() -> None:
    text = 'Zoë said "$(date)" 100%\n\n'
    script = 'id -un; pwd; cat; printf %s "$DISTRIC_INPUT_TEXT"'
    printed = run("input", script, f"{{ text: {json.dumps(text)}, all: [1] }}")
    user, folder, given, variable = printed.split("\n", 3)
    same(("root", ROOT, text), (user, folder, variable))
    same({"text": text, "all": [1]}, json.loads(given))
    same("done\n", run("parent", "trap '' TERM; sleep 600 & echo done"))
    add_command("large", "head -c 3000000 /dev/zero")
    error = start("large").expect("failed")["error"]
    require("3000000 bytes" in error["message"], f"the error lacks the size: {error}")
    add_command("loud", "seq -f %0200g 30000 >&2; setsid -f sleep 600; echo last >&2; exit 3")
    error = start("loud").expect("failed")["error"]
    same(("exit_3", "host.loud has exited with 3: last"), (error["code"], error["message"]))
    await_no_unit()
    warnings = WEB.run("journalctl -p warning")
    for line in "has failed with exit_3", "host.loud.sh has exited with 3":
        require(line in warnings, f"the journal has no warning '{line}':\n{warnings}")
    require("host.input" not in warnings, f"a success is a warning:\n{warnings}")
    await_output("", "find /run/distric-root /var/lib/distric-root -mindepth 1 ! -name '*.stopped'")


def _hold(rest: str = _ALONE) -> api.Instance:
    WEB.run(f"rm -f /srv/calls /srv/go; printf {_SECRET} >/etc/distric/secrets/word")
    add_command("back", "echo undo >>/srv/calls")
    add_command("held", _HELD)
    instance = start("held", rest)
    instance.await_log("I wait ***")
    return instance


def _calls() -> str:
    return " ".join(WEB.run("cat /srv/calls").split())


def _await_continued(instance: api.Instance) -> None:
    await_output("1", f"journalctl -u distric-agent | grep '{instance.id}.*continues' | wc -l")


def restart() -> None:
    first, second = _hold(), api.Instance("held")
    public = "systemctl show 'distric-*'; journalctl -o verbose; cat /proc/*/cmdline || true"
    require(_SECRET not in WEB.run(public), "systemd or the journal shows a parameter")
    WEB.run("systemctl kill -s KILL distric-agent; systemctl restart distric-agent")
    _await_continued(first)
    WEB.run("systemctl stop distric-agent; touch /srv/go")
    await_no_unit()
    WEB.run("systemctl start distric-agent")
    task = first.expect()
    same((1, "done\n"), (task["attempt"], task["result"]["stdout"]))
    second.expect()
    same("begin end begin end", _calls())


def patch() -> None:
    """Replaces the C library as dpkg does, while a root command and a plain one run."""
    held = _hold()
    add_command("plain", "echo waiting >&2; until [ -e /srv/go ]; do sleep 0.3; done", PLAIN)
    plain = start("plain", "with { timeout: 1h }")
    plain.await_log("waiting")
    ids = "systemctl show --value -p MainPID nginx distric-agent"
    nginx, agent = WEB.run(ids).split()
    script = "cd /usr/lib/*-linux-gnu; cp -p libc.so.6 new; mv new libc.so.6; needrestart -lr a >&2"
    same("patched\n", run("patch", f"{script}; echo patched", "with { timeout: 5m }"))
    require(nginx not in WEB.run(ids).split(), "needrestart has not restarted nginx")
    require(agent in WEB.run(ids).split(), "needrestart has restarted the agent")
    WEB.run("touch /srv/go")
    same((1, 1), (held.expect()["attempt"], plain.expect()["attempt"]))


def side_effects() -> None:
    add_command("untidy", "touch .unpacked; nohup sleep 777 & echo $! >/srv/child")
    instance = start("untidy")
    instance.expect()
    instance.await_log(f"the processes [{WEB.run('cat /srv/child').strip()}] get SIGTERM")
    instance.await_log("has changed while the command ran: .unpacked. Each")
    WEB.run(f"rm {ROOT}/.unpacked")


def cancellation() -> None:
    for action in "is-active", "stop":
        instance = _hold()
        WEB.run(f"systemctl {action} distric-agent")
        instance.cancel()
        WEB.run("systemctl start distric-agent")
        await_no_unit()
        same("begin stopped", _calls())


def undo() -> None:
    instance = _hold(_UNDONE)
    WEB.run("systemctl stop distric-agent")
    instance.cancel()
    WEB.run("systemctl start distric-agent")
    _await_continued(instance)
    WEB.run("touch /srv/go")
    instance.expect("cancelled")
    same("begin end undo", _calls())


def time_limit() -> None:
    add_command("slow", "systemctl stop distric-agent; trap '' TERM; sleep 600")
    task = start("slow", "with { timeout: 10s }").expect("failed")
    same("timeout", task["error"]["code"])
    await_no_unit()
    await_output("inactive", "systemctl show --value -p ActiveState distric-agent")
    WEB.run("systemctl start distric-agent")


def _ask(file: str, variables: str = "", user: str = "distric-agent", seconds: str = "60") -> str:
    line = f"start {uuid.uuid4()}-1 {file} {seconds} 1000 {len(variables)} 0\n"
    return _send(line + variables, user)


def _send(request: str, user: str = "distric-agent") -> str:
    """Sends a request as the agent does, and returns the answer."""
    become = f"setpriv --reuid {user} --regid {user} --init-groups"
    return WEB.run(f"{become} perl -MIO::Socket::UNIX -e '{_CLIENT}'", request)


def refusals() -> None:
    for folder in ROOT, PLAIN:
        add_command("mark", "echo ran >>/srv/calls", folder)
    WEB.run(
        f"rm -f /srv/calls; cd {ROOT}; ln -sf host.mark.sh link\n"
        "for copy in open owned .hidden old.disabled; do cp host.mark.sh $copy; done\n"
        "chmod g+w open; chown distric-agent owned"
    )
    stopped = f"{uuid.uuid4()}-1"
    same("ok\n", _send(f"stop {stopped}\n"))
    answers = [
        ("was stopped", _send(f"start {stopped} host.mark.sh 60 1000 0 0\n")),
        ("Permission denied", _ask("host.mark.sh", user="distric")),
        ("invalid", _ask("host.mark.sh", seconds="1+1")),
        ("backup", _ask("old.disabled")),
        *(("the name", _ask(file)) for file in ("../commands/host.mark.sh", ".hidden")),
        *(("not only root", _ask(file)) for file in ("link", "open", "owned")),
        *(
            ("a variable", _ask("host.mark.sh", f"{name}=1\0"))
            for name in ("PATH", "DISTRIC_JAVA_OPTS", "A=\nDISTRIC_ATTEMPT")
        ),
    ]
    WEB.run("chmod o+w /etc/distric")
    answers.append(("not only root", _ask("host.mark.sh")))
    WEB.run("chmod o-w /etc/distric")
    for reason, answer in answers:
        require(reason in answer, f"the answer '{answer}' lacks '{reason}'")
    same("ok\n", _ask("host.mark.sh", "DISTRIC_ATTEMPT=1\0"))
    await_no_unit()
    same("ran", _calls())
