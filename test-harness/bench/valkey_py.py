"""Clients that write with valkey-py, and remember what was acknowledged."""
import importlib
import itertools
import os
import site
import subprocess
import threading
import time
from collections.abc import Callable
from typing import Any

from ground import REPOSITORY

FOLDER = subprocess.run([os.path.join(REPOSITORY, "test-harness/clients/python.sh")],
                        check=True, text=True, stdout=subprocess.PIPE).stdout.splitlines()[-1]
site.addsitedir(FOLDER)
valkey = importlib.import_module("valkey")

# With these, a client adds at most a quarter of a second to the pause of the servers.
TIMEOUTS = {"socket_timeout": 0.25, "socket_connect_timeout": 0.25}
WRITES_A_SECOND = 25


def plain(ip: str) -> Any:
    return valkey.Valkey(ip, **TIMEOUTS)


def sharded(ips: list[str]) -> Any:
    return valkey.ValkeyCluster(startup_nodes=[valkey.cluster.ClusterNode(ip, 6379) for ip in ips],
                                dynamic_startup_nodes=False, cluster_error_retry_attempts=1, **TIMEOUTS)


def by_sentinels(ips: list[str]) -> Any:
    return valkey.Sentinel([(ip, 6379) for ip in ips], **TIMEOUTS).master_for("bench", **TIMEOUTS)


class Writer(threading.Thread):
    """Adds numbers to a set. After an error it goes on with the next number."""

    def __init__(self, connect: Callable[[], Any], key: str) -> None:
        super().__init__(daemon=True)
        self.connect, self.key, self.stopped = connect, key, False
        self.acknowledged: dict[int, float] = {}
        self.start()

    def run(self) -> None:
        client = self.connect()
        for number in itertools.takewhile(lambda _: not self.stopped, itertools.count()):
            time.sleep(1 / WRITES_A_SECOND)
            try:
                client.sadd(self.key, number)
            except (valkey.ValkeyError, valkey.exceptions.ValkeyClusterException):
                continue
            self.acknowledged[number] = time.monotonic()

    def last(self) -> float:
        return max(list(self.acknowledged.values()), default=0.0)

    def pause(self) -> tuple[float, float]:
        """Returns the length of the longest pause, and when it ended."""
        return max((after - before, after) for before, after in itertools.pairwise(list(self.acknowledged.values())))

    def stop(self) -> None:
        self.stopped = True
        self.join()

    def lost(self, client: Any, tries: int = 5) -> int:
        """Counts the acknowledged numbers that are missing. Right after a failover, a new connection can exceed the short time-outs."""
        try:
            return len(self.acknowledged.keys() - set(map(int, client.smembers(self.key))))
        except valkey.TimeoutError:
            if tries == 1:
                raise
            return self.lost(client, tries - 1)
