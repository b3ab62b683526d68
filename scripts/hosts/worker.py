"""The worker in Python. Its task writes to the ledger of load.py."""

import json
import urllib.request

import distric

worker = distric.Worker()


@worker.task("ledger.book")
def book(url: str, id: str, context: distric.Context) -> None:
    body = json.dumps({"id": id}).encode()
    request = urllib.request.Request(url, body, {"Idempotency-Key": context.idempotency_key})
    urllib.request.urlopen(request, timeout=10).close()


if __name__ == "__main__":
    worker.run()
