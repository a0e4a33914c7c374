"""Plain servers in cgroups of their own, for the benchmarks of memory. Takes root and cgroup v1."""
import contextlib
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any, Self

import ground

MEBIBYTE = 1 << 20
CGROUPS = pathlib.Path("/sys/fs/cgroup")
LIMIT_SECONDS = 60
PRIMARY, REPLICA = "127.0.73.1", "127.0.73.2"
# What the operator gives to servers, as far as it matters here.
DIRECTIVES = {"save": '""', "cluster-enabled": "yes", "cluster-require-full-coverage": "no", "repl-diskless-sync-delay": "0",
              "repl-diskless-load": "on-empty-db", "rdbcompression": "no", "protected-mode": "no",
              "maxmemory-policy": "allkeys-lru"}


def given_directives(usage: str | None) -> dict[str, str]:
    """Returns the arguments, each of which must be DIRECTIVE=VALUE."""
    if not all("=" in argument for argument in sys.argv[1:]):
        sys.exit(usage)
    return dict(argument.split("=", 1) for argument in sys.argv[1:])


def load(*arguments: object) -> subprocess.Popen[bytes]:
    return subprocess.Popen(ground.tool("valkey-benchmark") + ["-h", PRIMARY, *map(str, arguments)],
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


class Server:
    """One server in cgroups of its own; both end with the block."""

    def __init__(self, ip: str, directives: dict[str, str]) -> None:
        if not (CGROUPS / "memory/memory.max_usage_in_bytes").exists() or os.getuid() != 0:
            sys.exit("this benchmark takes root and cgroup v1")
        self.ip, self.directives = ip, directives
        self.memory, self.cpu = (CGROUPS / kind / f"valkey-bench-{ip}" for kind in ("memory", "cpu"))

    def __enter__(self) -> Self:
        self.folder = tempfile.mkdtemp(prefix="valkey-bench-")
        for group in (self.memory, self.cpu):
            group.mkdir(exist_ok=True)
        own = {"bind": self.ip, "bind-source-addr": self.ip, "cluster-announce-ip": self.ip, "dir": self.folder}
        lines = "".join(f"{name} {value}\n" for name, value in (DIRECTIVES | own | self.directives).items())
        self.process = subprocess.Popen(ground.tool("valkey-server") + ["-"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
        # The server waits for its directives, so it has taken hardly any memory yet.
        for group in (self.memory, self.cpu):
            (group / "cgroup.procs").write_text(str(self.process.pid))
        assert self.process.stdin
        self.process.stdin.write(lines.encode())
        self.process.stdin.close()
        ground.until(f"the start of {self.ip}", self.connects)
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.process.wait()
        ground.until("the end of a forked child", lambda: not (self.memory / "cgroup.procs").read_text())
        for group in (self.memory, self.cpu):
            group.rmdir()
        shutil.rmtree(self.folder)

    def connects(self) -> bool:
        if self.process.poll() is not None:
            sys.exit("the server did not start; is one of the directives wrong?")
        try:
            self.connection = ground.Connection(self.ip)
        except OSError:
            return False
        self.connection.socket.settimeout(LIMIT_SECONDS)
        return True

    def call(self, *command: object) -> Any:
        return self.connection.call(*command)

    def info(self, name: str) -> str:
        lines = self.call("INFO", "everything").decode().splitlines()
        return next(line.partition(":")[2] for line in lines if line.startswith(name + ":"))

    def used(self) -> int:
        return int(self.info("used_memory"))

    def cgroup(self, name: str) -> int:
        return int((self.memory / f"memory.{name}_in_bytes").read_text())

    def throttle(self, cores: float) -> None:
        (self.cpu / "cpu.cfs_quota_us").write_text(str(int(cores * 100_000)))

    def forget_peak(self) -> None:
        (self.memory / "memory.max_usage_in_bytes").write_text("0")

    def was_killed(self) -> bool:
        """Whether the kernel has killed the server or its child for memory."""
        return "oom_kill 0" not in (self.memory / "memory.oom_control").read_text()

    def take_all_slots(self) -> None:
        self.call("CLUSTER", "ADDSLOTSRANGE", 0, 16383)
        ground.until("the cluster's start", lambda: b"cluster_state:ok" in self.call("CLUSTER", "INFO"))


def fill(sizes: tuple[int, ...], data: int) -> int:
    """Writes about so many bytes to the primary, with as many values of each size. Returns how many."""
    count = data // sum(size + 70 for size in sizes)
    for size in sizes:
        load("-n", count, "-r", count, "--sequential", "-P", 50, "-d", size, "SET", f"{size}:__rand_int__", "__data__").wait()
    return count


@contextlib.contextmanager
def clients(*arguments: object) -> Iterator[None]:
    """Runs valkey-benchmark against the primary until the block ends."""
    process = load("--duration", 3600, *arguments)
    try:
        yield
    finally:
        process.kill()
        process.wait()


def full_sync(primary: Server, replica: Server) -> float:
    """Returns the seconds from the fork until the replica is in sync, or until the primary is killed."""
    replica.call("CLUSTER", "MEET", PRIMARY, 6379)
    name = primary.call("CLUSTER", "MYID")
    ground.until("the servers' meeting", lambda: name in replica.call("CLUSTER", "NODES") or primary.was_killed())
    replica.call("CLUSTER", "REPLICATE", name)
    return float(ground.until("the full sync", lambda: replica.info("master_link_status") == "up" or primary.was_killed()))
