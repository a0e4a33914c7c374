"""What the probes in Python share; README.md in this folder describes it."""
import os
import sys
import threading
import time
from collections.abc import Callable

KEYS = [f"app:{{{number}}}" for number in range(8)]
LIST = os.environ.get("PROBE_LIST", "app:list")
CHANNEL = "app:news"
PAUSE_SECONDS = 0.3


def say(line: str) -> None:
    """Celery's worker replaces sys.stdout."""
    os.write(1, f"{line}\n".encode())


def attempt(way: str, deed: Callable[[], object], pause: float = PAUSE_SECONDS) -> bool:
    try:
        deed()
        return True
    except Exception as error:  # noqa: BLE001 Each library has its own kinds.
        say(f"error {way} {type(error).__name__}: {error}")
        return False
    finally:
        time.sleep(pause)


def forever(way: str, deed: Callable[[], object], pause: float = PAUSE_SECONDS) -> None:
    def repeat() -> None:
        while True:
            attempt(way, deed, pause)

    threading.Thread(target=repeat, daemon=True).start()


def when_woken(deed: Callable[[], object]) -> None:
    while sys.stdin.readline():
        while not attempt("idle", deed):
            pass
