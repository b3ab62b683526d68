"""Confirmed ends, live logs and limited streams, with a real worker."""

import asyncio
import math
import threading
from collections import defaultdict

import pytest
from conftest import SECONDS_MAX, wait_until
from coordinator import Coordinator, assignment, task_id

import distric
from distric._link import protocol

#: The attempt with this number returns when its event is set.
GATES = defaultdict(threading.Event)


@pytest.fixture(autouse=True)
def _close_gates():
    GATES.clear()


def stubborn(context: distric.Context) -> None:
    gate = GATES[context.attempt]
    context.log.info("started")
    gate.wait(SECONDS_MAX)
    context.log.info(f"cancelled: {context.cancelled}")


async def chatter(lines: int, text: str, context: distric.Context) -> None:
    for number in range(1, lines + 1):
        context.log.info(f"{number} {text}")
    await asyncio.Event().wait()


def large(size: int) -> str:
    return "x" * size


def texts(log):
    return [line.text for line in log.lines]


def outcomes(reports):
    return [report.failed.code or report.WhichOneof("outcome") for report in reports]


def awaited(task):
    return [protocol.AwaitedEnd(task=task_id(task), attempt=1)]


def test_should_confirm_an_end_after_the_return_also_beside_a_later_attempt():
    with Coordinator().running(stubborn) as leader:
        leader.order(start=[assignment(1, "stubborn")])
        wait_until(lambda: leader.lines)

        leader.order(start=[assignment(1, "stubborn", attempt=2)])
        leader.order(awaited=awaited(1))
        wait_until(lambda: len(leader.lines) == 2)
        leader.settle()

        assert outcomes(leader.reports) == ["cancelled"]
        assert leader.hellos[-1].confirms_ends
        assert leader.hellos[-1].task_types[0].running == 2
        GATES[1].set()
        wait_until(lambda: len(leader.reports) == 2)
        GATES[2].set()
        wait_until(lambda: len(leader.reports) == 3)
        assert outcomes(leader.reports[1:]) == ["ended", "completed"]
        assert [(it.attempt, texts(it.log)) for it in leader.reports[1:]] == [
            (1, ["started", "cancelled: True"]),
            (2, ["started", "cancelled: False"]),
        ]


def test_should_interrupt_an_awaited_attempt():
    with Coordinator().running(chatter) as leader:
        leader.order(start=[assignment(1, "chatter", lines=1, text="a")])
        wait_until(lambda: leader.lines)

        leader.order(awaited=awaited(1))

        wait_until(lambda: leader.reports)
        assert (outcomes(leader.reports), texts(leader.reports[0].log)) == (["ended"], ["1 a"])


def test_should_confirm_an_unknown_attempt_once_and_not_start_it():
    with Coordinator().running(large) as leader:
        leader.acknowledges = False

        leader.order(awaited=awaited(1))
        leader.order(awaited=awaited(1), start=[assignment(1, "large", size=1)])
        leader.settle()

        assert outcomes(leader.reports) == ["ended"]
        leader.acknowledges = True
        leader.cut()


def test_should_send_an_end_only_as_an_answer_with_the_lines_that_no_report_has_carried():
    with Coordinator().running(stubborn) as leader:
        leader.order(start=[assignment(1, "stubborn")])
        wait_until(lambda: leader.lines)
        leader.order(cancel=[task_id(1)])
        leader.settle()
        GATES[1].set()
        leader.settle()
        assert outcomes(leader.reports) == ["cancelled"]

        leader.order(awaited=awaited(1))
        wait_until(lambda: len(leader.reports) == 2)
        leader.order(awaited=awaited(1))
        wait_until(lambda: len(leader.reports) == 3)

        logs = [texts(report.log) for report in leader.reports]
        assert logs == [["started"], ["started", "cancelled: True"], []]


def test_should_send_lines_masked_and_once_and_again_on_a_new_stream(monkeypatch):
    monkeypatch.setenv("DISTRIC_SECRET_TOKEN", "very-secret")
    start = assignment(1, "chatter", lines=2, text="***")
    start.secrets.add(pointer="/text").parts.add(secret="token")

    def lines():
        return [text for each in leader.lines for text in texts(each.log)]

    with Coordinator().running(chatter) as leader:
        leader.order(start=[start])
        wait_until(lambda: leader.lines)
        leader.settle()

        assert lines() == ["1 ***", "2 ***"]
        leader.cut()
        wait_until(lambda: len(lines()) == 4)
        assert leader.lines[-1].log.dropped == 0


def test_should_send_all_lines_again_after_a_complete_list_and_in_a_new_term():
    start = [assignment(1, "chatter", lines=1, text="a")]
    with Coordinator().running(chatter) as leader:
        leader.order(start=start)
        wait_until(lambda: len(leader.lines) == 1)

        leader.order(start=start, complete=True)
        wait_until(lambda: len(leader.lines) == 2)
        leader.order(term=1)
        wait_until(lambda: len(leader.lines) == 3)

        assert [texts(each.log) for each in leader.lines] == [["1 a"]] * 3


def test_should_number_live_lines_and_limit_them_to_the_kept_ones():
    def bursts(context: distric.Context) -> None:
        for number in range(1, 5004):
            context.log.info(number)
            if number in (2, 3, 5000, 5003):
                last = [str(number)]
                wait_until(lambda last=last: any(texts(it.log)[-1:] == last for it in leader.lines))

    with Coordinator().running(bursts) as leader:
        leader.order(start=[assignment(1, "bursts")])

        wait_until(lambda: leader.reports)

    sent = [int(text) for each in leader.lines for text in texts(each.log)]
    assert sent == sorted(set(sent))
    for each in leader.lines:
        assert texts(each.log)[0] == str(each.log.dropped + 1)
        assert len(each.log.lines) < 1024
    assert texts(leader.reports[0].log)[-1] == "5003"


def test_should_send_no_lines_to_a_coordinator_without_live_logs():
    with Coordinator(live_logs=False).running(chatter) as leader:
        leader.order(start=[assignment(1, "chatter", lines=1, text="a")])
        leader.settle()

        assert leader.lines == []


def test_should_pass_results_and_lines_through_a_limited_stream_and_warn_once(caplog):
    talking = [assignment(it, "chatter", lines=4, text="x" * 4000) for it in range(20)]
    results = [assignment(100 + it, "large", size=30_000) for it in range(40)]
    with Coordinator().running(large, chatter) as leader:
        leader.stream_bytes_max = 256 * 1024

        leader.order(start=talking + results)

        wait_until(lambda: len({it.task for it in leader.reports}) == 40)
        wait_until(lambda: len({it.task for it in leader.lines}) == 20)
        assert set(outcomes(leader.reports)) == {"completed"}
        assert sum("client_max_body_size" in text for text in caplog.messages) == 1
        leader.stream_bytes_max = math.inf
