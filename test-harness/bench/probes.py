"""Runs the programs of test-harness/clients/probes, and notes when each of their clients works."""
import collections
import contextlib
import itertools
import os
import pathlib
import signal
import subprocess
import threading
import time
from collections.abc import Callable, Iterator

WAYS = ("busy", "idle", "blocked", "subscribed")
QUEUES = ("Celery", "RQ", "BullMQ")
ONLY_PROPERTIES = "Spring Boot, only properties"


def programs() -> dict[str, list[str]]:
    """Builds the probes, and returns the command of each library."""
    script = pathlib.Path(__file__).parents[1] / "clients/probes/build.sh"
    folder = subprocess.run([script], check=True, text=True, stdout=subprocess.PIPE).stdout.splitlines()[-1]
    python, of_queues = (f"{os.path.dirname(folder)}/{name}/python/bin/python" for name in ("clients", "queues"))
    node = [f"{folder}/node", f"{folder}/probe.mjs"]

    def java(main: str, *places: str) -> list[str]:
        return [os.environ["JAVA_HOME"] + "/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-XX:-UsePerfData",
                "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote",
                "--enable-native-access=ALL-UNNAMED", "-cp", ":".join(f"{folder}/{place}" for place in places), main]

    spring = java("SpringProbe", "spring", "spring/*", ".")
    commands = {"valkey-py": [python, f"{folder}/probe.py"], "redis-py": [of_queues, f"{folder}/probe.py"],
                "GLIDE": [python, f"{folder}/glide_probe.py"], "ioredis": node, "node-redis": node,
                "go-redis": [f"{folder}/probe"], "valkey-go": [f"{folder}/probe"],
                "phpredis": [f"{folder}/php", f"{folder}/probe.php"], "redis-rb": [f"{folder}/ruby", f"{folder}/probe.rb"],
                "Lettuce": java("LettuceProbe", "lettuce", "../clients/java/*"), "Jedis": java("JedisProbe", "jedis", "jedis/*"),
                "Redisson": java("RedissonProbe", "redisson", "redisson/*"), "Spring Boot": spring, ONLY_PROPERTIES: spring,
                "Celery": [of_queues, f"{folder}/queue_probe.py"], "RQ": [of_queues, f"{folder}/queue_probe.py"], "BullMQ": node}
    return {library: [*command, library] for library, command in commands.items()}


def with_defaults(variables: dict[str, str], login: str) -> dict[str, str]:
    """Adds the variables with which a probe leaves out the manual's block. The CA becomes a default CA of its language."""
    ca = dict.fromkeys(("SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS"), variables["VALKEY_CA"]) if variables["VALKEY_TLS"] == "true" else {}
    return variables | ca | {"PROBE_URI": variables["VALKEY_URL"].replace("//", f"//{login}@")}


class Application:
    """One library's process on one cluster."""

    def __init__(self, library: str, command: list[str], ways: tuple[str, ...], variables: Callable[[], dict[str, str]], log: pathlib.Path):
        self.library, self.command, self.ways, self.variables, self.log = library, command, ways, variables, log
        self.group = 0
        self.list = f"app:list:{log.stem}"
        self.worked_at: dict[str, list[float]] = collections.defaultdict(list)

    def start(self) -> None:
        environment = os.environ | self.variables() | {"PROBE_LIST": self.list, "PROBE_LIBRARY": self.library}
        self.process = subprocess.Popen(self.command, env=environment, text=True, errors="replace", start_new_session=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.group = self.process.pid
        threading.Thread(target=self.read, args=[self.process.stdout], daemon=True).start()

    def read(self, lines: Iterator[str]) -> None:
        with open(self.log, "a", buffering=1) as log:
            for line in lines:
                if line.startswith("ok "):
                    self.worked_at[line.split()[1]].append(time.monotonic())
                else:
                    log.write(f"{time.strftime('%T')} {line}")

    def end(self) -> None:
        if self.group:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.group, signal.SIGKILL)
            self.process.wait()
            self.group = 0

    def wake(self) -> None:
        with contextlib.suppress(BrokenPipeError):
            print(file=self.process.stdin, flush=True)

    def delays(self, since: float) -> dict[str, float | None]:
        """How long after that time each way has worked. None means not yet."""
        return {way: next((at - since for at in self.worked_at[way] if at > since), None) for way in self.ways}

    def longest_pause(self, since: float) -> float:
        """Of the busy client."""
        return max(after - before for before, after in itertools.pairwise([since, *(at for at in self.worked_at["busy"] if at > since), time.monotonic()]))

    def has_ended(self) -> bool:
        return self.process.poll() is not None


def describe(delays: dict[str, float | None]) -> str:
    return "  ".join(f"{way} {'never' if delay is None else f'{delay:5.1f}'}" for way, delay in delays.items())
