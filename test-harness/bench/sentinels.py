"""The peer of a standalone cluster: a primary, a replica and three Sentinels, as plain processes on loopback addresses."""
import contextlib
import itertools
import pathlib
import random
import subprocess
import tempfile
import time

from ground import Connection, tool, until
from one_primary import has_replica, info

NETWORKS = itertools.cycle(range(1, 255))


class Sentinels(contextlib.ExitStack):
    """Each event returns when the Sentinels name the replica, and the old primary takes no more writes."""

    def __init__(self, down_after):
        super().__init__()
        self.down_after, network = down_after, next(NETWORKS)
        self.primary, self.replica, *self.sentinels = (f"127.74.{network}.{host}" for host in range(1, 6))

    def start(self):
        self.process = self.run(self.primary, "repl-diskless-sync-delay 0")
        until("the primary", lambda: info(self.primary, "server"))
        self.run(self.replica, f"replicaof {self.primary} 6379")
        until("the replica", lambda: has_replica(self.primary))
        for ip in self.sentinels:
            self.run(ip, f"sentinel monitor bench {self.primary} 6379 2\nsentinel down-after-milliseconds bench {self.down_after}\n"
                         "sentinel failover-timeout bench 10000", "--sentinel")
        for ip in self.sentinels:
            until("the Sentinels", lambda ip=ip: "slaves=1,sentinels=3" in info(ip, "sentinel").get("master0", ""))
        time.sleep(random.random())  # Sentinels ping once a second. An event must not always come at the same point of that second.

    def run(self, ip, directives, *flags):
        folder = self.enter_context(tempfile.TemporaryDirectory(prefix="valkey-bench-"))
        file = pathlib.Path(folder, "valkey.conf")
        common = f"port 6379\nbind {ip}\nbind-source-addr {ip}\nprotected-mode no\ndir {folder}\n"
        file.write_text(common + ("" if flags else 'save ""\n') + directives + "\n")
        process = self.enter_context(subprocess.Popen([*tool("valkey-server"), file, *flags], stdout=subprocess.DEVNULL))
        self.callback(process.kill)
        return process

    def address(self):
        return Connection(self.sentinels[0]).call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "bench")[0].decode()

    def signal(self, number):
        self.process.send_signal(number)
        self.await_failover()

    def failover(self, *options):
        Connection(self.sentinels[0]).call("SENTINEL", "FAILOVER", "bench", *options)
        self.await_failover()

    def await_failover(self):
        until("the Sentinels' failover", lambda: self.address() == self.replica)
        until("the old primary's end or demotion", lambda: self.process.poll() is not None or has_replica(self.replica))
