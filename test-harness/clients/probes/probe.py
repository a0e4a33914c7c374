"""The probe of valkey-py and redis-py."""
import functools
import importlib
import sys
from typing import Any

from rounds import CHANNEL, KEYS, LIST, URI, forever, say, when_woken, with_defaults

connect = importlib.import_module("with_" + sys.argv[1].replace("-", "_")).connect


@functools.cache
def client(way: str) -> Any:
    if URI:
        return with_defaults(sys.argv[1], URI)
    return connect(sharded=False) if way == "subscribed" else connect()


def write(way: str) -> None:
    for key in KEYS:
        client(way).set(key, way)
    say(f"ok {way}")


def pop() -> None:
    if client("blocked").blpop([LIST], timeout=1):
        say("ok blocked")


def listen() -> None:
    if sys.argv[1] == "valkey-py":
        importlib.import_module("subscriber").listen(CHANNEL, lambda _: say("ok subscribed"))
    with client("subscribed").pubsub(ignore_subscribe_messages=True) as subscription:
        subscription.subscribe(CHANNEL)
        while True:
            if subscription.get_message(timeout=1):
                say("ok subscribed")


forever("busy", lambda: write("busy"))
if not URI:
    forever("blocked", pop, pause=0.01)
    forever("subscribed", listen)
when_woken(lambda: write("idle"))
