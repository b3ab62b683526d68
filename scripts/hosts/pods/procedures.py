"""The changes that an operator makes to an installation of the chart."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from hosts import HostsError, wait_until
from hosts.pods.installation import Installation, Shape


@dataclass(frozen=True)
class Procedure:
    before: Shape
    change: Callable[[Installation], None]
    after: Shape

    def run(self, chart: Installation) -> None:
        with chart.clients.sending():
            self.change(chart)
        _expect("coordinators", len(chart.coordinators()), self.after.replicas)
        chart.clients.check_nothing_is_lost(chart.coordinators())
        chart.kubelet.check()


def _grow_to_three(chart: Installation) -> None:
    with _replacing(chart, 3):
        chart.upgrade("coordinators.replicas=3")


def _grow_to_five(chart: Installation) -> None:
    with _replacing(chart, 5):
        chart.follow("More coordinators")


def _shrink(chart: Installation) -> None:
    # The hooks of the removed members have nothing to drain, and fail.
    chart.follow("Fewer coordinators")


def _update(chart: Installation) -> None:
    with _replacing(chart, 3):
        chart.upgrade("coordinators.config.cluster.balanceDelay=40s")


def _lose_volume(chart: Installation) -> None:
    chart.kubelet.pods("coordinator")[0].crash()
    chart.follow("A lost volume")


def _change_workers(chart: Installation) -> None:
    repeated = chart.clients.repeated_tasks()
    (old,) = chart.kubelet.pods("worker")
    with _replacing(chart, 0):
        chart.upgrade("workers.config.execute.capacity=128")
    _expect("the old worker has stopped", old.deleted.is_set(), True)
    chart.clients.await_next_task()
    _expect("interrupted tasks", chart.clients.repeated_tasks() - repeated, 0)


def _upgrade(chart: Installation) -> None:
    def has_newest_level() -> bool:
        level = chart.clients.call(chart.coordinators()[0], "cluster/status")["engine_level"]
        return bool(level["used"] == level["newest"])

    with _replacing(chart, 3):
        chart.upgrade("coordinators.podLabels.team=shop,workers.podLabels.team=shop")
    finish = "distric cluster finish-upgrade --accept-all"
    chart.run(f"kubectl -n distric exec distric-coordinator-0 -- {finish}")
    wait_until("the cluster uses the newest engine level", has_newest_level)


@contextmanager
def _replacing(chart: Installation, count: int) -> Iterator[None]:
    """Expects a number of coordinators at new addresses, and that the old ones were drained."""
    old = {it.address for it in chart.coordinators()}
    chart.kubelet.failed_hooks.clear()
    yield
    _expect("new coordinators", len({it.address for it in chart.coordinators()} - old), count)
    _expect("pods with a failed hook", chart.kubelet.failed_hooks, [])


def _expect(what: str, found: object, expected: object) -> None:
    if found != expected:
        raise HostsError(f"{what}: {found}; expected {expected}")


# In this order, most continue with the installation of the one before them.
PROCEDURES = {
    "install": Procedure(Shape(1), Installation.await_rollout, Shape(1)),
    "grow-to-3": Procedure(Shape(1), _grow_to_three, Shape(3)),
    "workers": Procedure(Shape(3), _change_workers, Shape(3)),
    "grow-to-5": Procedure(Shape(3), _grow_to_five, Shape(5)),
    "shrink": Procedure(Shape(5), _shrink, Shape(3)),
    "lost-volume": Procedure(Shape(3), _lose_volume, Shape(3)),
    "update": Procedure(Shape(3), _update, Shape(3)),
    "upgrade": Procedure(Shape(3, previous=True), _upgrade, Shape(3)),
}
