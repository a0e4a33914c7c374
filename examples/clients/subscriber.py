import time
from collections.abc import Callable

import valkey
from with_valkey_py import connect


def listen(channel: str, handle: Callable[[bytes], None]) -> None:
    client = connect(sharded=False)
    while True:
        try:
            with client.pubsub(ignore_subscribe_messages=True) as subscription:
                subscription.subscribe(channel)
                while True:
                    if message := subscription.get_message(timeout=1):
                        handle(message["data"])
        except valkey.ValkeyError:
            time.sleep(0.3)
