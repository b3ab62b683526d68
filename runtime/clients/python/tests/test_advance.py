"""Skips time on a node of its own, because the shared one has tasks that never end."""

from datetime import datetime, timedelta, timezone

import pytest

import distric
import distric.testing

CATALOG = """
workflow trial {
  task welcome: app.mail { text: "welcome" }
  wait pause: 3d after welcome
  task remind: app.mail { text: "reminder" } after pause
}
"""


def test_advance_skips_the_time_between_real_tasks() -> None:
    worker = distric.Worker()
    sent: list[str] = []

    @worker.task("app.mail")
    def mail(text: str) -> None:
        sent.append(text)

    with distric.testing.Node(CATALOG) as node:
        node.client.run("trial", {})
        with pytest.raises(distric.DistricError, match="waits for a worker"):
            node.advance(60, timeout=0.05)
        with pytest.raises(distric.DistricError, match="not negative"):
            node.advance(-1)

        with node.running(worker):
            node.advance(timedelta(hours=71), timeout=60)
            assert sent == ["welcome"]
            now = node.advance(3600)

    assert sent == ["welcome", "reminder"]
    assert now > datetime.now(timezone.utc) + timedelta(hours=71)
