"""A client that lives through a production week: valkey-py or redis-py, and busy or idle.

It only reads, so that the week's own checks of the data stay exact. After each line on standard input, it prints `ok` once it has reached
every shard.
"""
import importlib
import sys

from rounds import KEYS, forever, say, when_woken

LIBRARY, WAY = sys.argv[1:]
client = importlib.import_module("with_" + LIBRARY.replace("-", "_")).connect()


def read() -> None:
    for key in KEYS:
        client.get(key)


def answer() -> None:
    read()
    say("ok")


if WAY == "busy":
    forever(WAY, read)
when_woken(answer)
