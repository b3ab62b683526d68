"""Compares the resident memory of pods under full load with the limits of the chart."""

import json
import subprocess
from contextlib import ExitStack

from hosts import HostsError, say
from hosts.pods import SECONDS_MAX
from hosts.pods.container import new_folder
from hosts.pods.installation import Installation, Shape
from hosts.pods.kubelet import Machine, memory_limit

_SECONDS = 45
_TASKS_MIN = 200
_CATALOG = """
rule flood { when kind == "flood"  run pass_on { text: text } }

workflow pass_on {
  input { text: string }
  task post: http.post { url: "LEDGER/discard", body: { text: input.text } }
}
"""


def check(machine: Machine, cleanup: ExitStack) -> None:
    chart = Installation(machine, Shape(3, full_heaps=True), cleanup)
    chart.clients.apply(_CATALOG)
    message = new_folder() / "message.json"
    message.write_text(json.dumps({"kind": "flood", "text": "x" * 2000}))
    urls = ",".join(f"http://{it.address}:8080" for it in chart.coordinators())
    say(f"sending as many messages as possible for {_SECONDS} s")
    command = [
        *(str(machine.image.jdk / "bin/java"), "-XX:TieredStopAtLevel=1", "-Xmx256m"),
        *("-jar", str(machine.image.folder / "lib/distric.jar"), "load", "--rate=max"),
        *(f"--for={_SECONDS}s", f"--message={message}", f"--url={urls}", f"--key={chart.key}"),
    ]
    # The command fails if the cluster refuses messages, which full load can cause.
    subprocess.run(command, timeout=SECONDS_MAX, check=False)
    tasks = chart.clients.discarded_calls()
    say(f"  the worker has run {tasks} tasks")
    over = []
    for pod in chart.kubelet.pods():
        pod.container.check()
        used, limit = pod.container.resident_bytes_max(), memory_limit(pod.spec)
        say(f"  {pod.container.name} had at most {used >> 20} of {limit >> 20} MiB")
        if used >= limit:
            over.append(pod.container.name)
    chart.kubelet.check()
    if over:
        raise HostsError(f"Kubernetes would have killed {over}")
    if tasks < _TASKS_MIN:
        raise HostsError(f"fewer than {_TASKS_MIN} tasks are no load; use an idle machine")
