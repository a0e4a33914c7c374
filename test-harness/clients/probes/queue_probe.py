"""The probe of Celery or RQ. It runs a worker and two producers, each in a process of its own."""
import os
import subprocess
import sys
import time
from collections.abc import Callable

from rounds import attempt, say, when_woken

LIBRARY = os.environ["PROBE_LIBRARY"]
FRESH_SECONDS = 5


def work(way: str, sent_at: float) -> None:
    if time.time() < sent_at + FRESH_SECONDS:
        say(f"ok {way}")


def with_celery() -> tuple[Callable[..., object], Callable[[], object]]:
    from celery_app import app

    return app.task(work, name="work").delay, lambda: app.worker_main(["--quiet", "worker", "--concurrency=1"])


def with_rq() -> tuple[Callable[..., object], Callable[[], object]]:
    import rq
    from rq_connection import connection

    queue = rq.Queue(connection=connection)
    return (lambda *words: queue.enqueue("queue_probe.work", *words, result_ttl=0),
            lambda: rq.Worker([queue], connection=connection).work(logging_level="WARNING"))


def supervise() -> None:
    """Returns when a part has ended. Only Celery's worker is started again, because the manual says that it needs its Deployment for that."""
    def start(part: str) -> subprocess.Popen:
        return subprocess.Popen([sys.executable, __file__, part], stdin=None if part == "idle" else subprocess.DEVNULL)

    parts = {part: start(part) for part in ("worker", "busy", "idle")}
    while os.wait()[0] == parts["worker"].pid and LIBRARY == "Celery":
        say("error busy the worker has exited, and is started again")
        parts["worker"] = start("worker")


def main(part: str) -> None:
    if part == LIBRARY:
        supervise()
        return
    enqueue, serve = {"Celery": with_celery, "RQ": with_rq}[LIBRARY]()
    if part == "worker":
        serve()
    elif part == "idle":
        when_woken(lambda: enqueue(part, time.time()))
    while part == "busy":
        attempt(part, lambda: enqueue(part, time.time()))


if __name__ == "__main__":
    main(sys.argv[1])
