"""A client that lives through a production week: valkey-py or redis-py, and busy, idle, or idle with its defaults.

It only reads, so that the week's own checks of the data stay exact. After each line on standard input, it prints `ok` once it has reached
every shard.
"""
import importlib
import os
import pathlib
import sys
import urllib.parse

from rounds import KEYS, forever, say, when_woken, with_defaults

LIBRARY, WAY = sys.argv[1:]
if WAY == "defaults":
    login = (urllib.parse.quote(pathlib.Path(os.environ["VALKEY_LOGIN"], key).read_text(), safe="") for key in ("username", "password"))
    os.environ["SSL_CERT_FILE"] = os.environ["VALKEY_CA"]
    client = with_defaults(LIBRARY, os.environ["VALKEY_URL"].replace("//", f"//{':'.join(login)}@"))
else:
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
