"""A worker whose task keeps the lock of the interpreter."""

import ctypes
import multiprocessing
import time
from pathlib import Path

import distric

worker = distric.Worker()


@worker.task("py.block")
def block(file: str, seconds: int, context: distric.Context) -> int:
    # The signal to this child must not stop the worker.
    child = multiprocessing.get_context("fork").Process(target=announce, args=(file + ".child",))
    child.start()
    while not Path(file + ".child").exists():
        context.sleep(0.01)
    child.terminate()
    child.join()
    Path(file).touch()
    # Calls through PyDLL do not release the lock.
    ctypes.PyDLL(None).sleep(seconds)
    return context.attempt


def announce(file: str) -> None:
    Path(file).touch()
    time.sleep(60)


worker.run()
