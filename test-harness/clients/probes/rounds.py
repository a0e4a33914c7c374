"""What the probes in Python share; README.md in this folder describes it."""
import importlib
import os
import sys
import threading
import time
from collections.abc import Callable
from typing import Any

KEYS = [f"app:{{{number}}}" for number in range(8)]
LIST = os.environ.get("PROBE_LIST", "app:list")
CHANNEL = "app:news"
PAUSE_SECONDS, ROUND_SECONDS = 0.3, 1
URI = os.environ.get("PROBE_URI")


def with_defaults(library: str, uri: str) -> Any:
    """A client of valkey-py or redis-py that gets nothing but the URI."""
    name = library.removesuffix("-py")
    kind = name.title() + ("Cluster" if os.environ["VALKEY_MODE"] == "Cluster" else "")
    return getattr(importlib.import_module(name), kind).from_url(uri)


def say(line: str) -> None:
    """Celery's worker replaces sys.stdout."""
    os.write(1, f"{line}\n".encode())


def attempt(way: str, deed: Callable[[], object], pause: float = ROUND_SECONDS) -> bool:
    try:
        deed()
        time.sleep(pause)
        return True
    except Exception as error:  # noqa: BLE001 Each library has its own kinds.
        say(f"error {way} {type(error).__name__}: {error}")
        time.sleep(PAUSE_SECONDS)
        return False


def forever(way: str, deed: Callable[[], object], pause: float = ROUND_SECONDS) -> None:
    def repeat() -> None:
        while True:
            attempt(way, deed, pause)

    threading.Thread(target=repeat, daemon=True).start()


def when_woken(deed: Callable[[], object]) -> None:
    while sys.stdin.readline():
        while not attempt("idle", deed):
            pass
