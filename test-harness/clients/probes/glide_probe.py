"""The probe of GLIDE."""
import asyncio
import os
import sys
import urllib.parse
from collections.abc import Awaitable, Callable

import glide
from rounds import CHANNEL, KEYS, LIST, PAUSE_SECONDS, ROUND_SECONDS, URI, say
from with_glide import Valkey

Deed = Callable[[str, Valkey], Awaitable[None]]


class WithDefaults(Valkey):
    """GLIDE takes no URI."""

    async def connect(self) -> None:
        if hasattr(self, "client"):
            return
        uri = urllib.parse.urlsplit(URI)
        options: dict = {"addresses": [glide.NodeAddress(uri.hostname, uri.port)], "use_tls": uri.scheme == "rediss",
                         "credentials": glide.ServerCredentials(uri.password, uri.username)}
        if os.environ["VALKEY_MODE"] == "Cluster":
            self.client = await glide.GlideClusterClient.create(glide.GlideClusterClientConfiguration(**options))
        else:
            self.client = await glide.GlideClient.create(glide.GlideClientConfiguration(**options))


async def write(way: str, valkey: Valkey) -> None:
    for key in KEYS:
        await valkey.client.set(key, way)
    say(f"ok {way}")
    await asyncio.sleep(ROUND_SECONDS)


async def pop(way: str, valkey: Valkey) -> None:
    if await valkey.client.blpop([LIST], 1):
        say(f"ok {way}")


async def listen(way: str, valkey: Valkey) -> None:
    await valkey.client.subscribe({CHANNEL}, 2000)
    while True:
        try:
            await asyncio.wait_for(valkey.client.get_pubsub_message(), 2)
            say(f"ok {way}")
        except TimeoutError:
            await valkey.client.ping()


async def succeed(way: str, deed: Deed, valkey: Valkey) -> None:
    while True:
        try:
            await valkey.connect()
            return await deed(way, valkey)
        except glide.GlideError as error:
            say(f"error {way} {type(error).__name__}: {error}")
            await asyncio.sleep(PAUSE_SECONDS)


def is_woken() -> bool:
    return bool(sys.stdin.readline())


async def repeat(way: str, deed: Deed) -> None:
    valkey = WithDefaults() if URI else Valkey()
    while way != "idle" or await asyncio.to_thread(is_woken):
        await succeed(way, deed, valkey)


async def main() -> None:
    glide.Logger.init(glide.LogLevel.OFF)
    ways = {"busy": write, "idle": write} | ({} if URI else {"blocked": pop, "subscribed": listen})
    await asyncio.gather(*(repeat(way, deed) for way, deed in ways.items()))


asyncio.run(main())
