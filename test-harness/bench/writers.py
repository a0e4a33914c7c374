"""Runs the real clients of test-harness/clients/writers against the cluster of load.py."""
import contextlib
import itertools
import os
import signal
import statistics
import subprocess
import sys
import threading
import time

from ground import DEV, REPOSITORY
from load import send

INSIDE = DEV + ["run"]
LIMIT_SECONDS = 100


def writers(folder, host, port, key):
    """The command of each library, with its defaults and tuned. The key may have the fields {library} and {settings}."""
    python = [f"{folder}/python/bin/python", f"{REPOSITORY}/test-harness/clients/writers/writer.py"]
    java = [os.environ["JAVA_HOME"] + "/bin/java", "-XX:TieredStopAtLevel=1", "-cp", f"{folder}/java/*:{folder}/java"]
    programs = {"glide": python, "valkey-py": python, "lettuce": java + ["LettuceWriter"], "go-redis": [f"{folder}/go-redis"]}
    return {f"{library}, {settings}": program + [library, settings, host, str(port), key.format(library=library, settings=settings)]
            for library, program in programs.items() for settings in ("defaults", "tuned")}


class Client(threading.Thread):
    """Runs one program, and notes when it prints what. `place` is the command that enters its network."""

    def __init__(self, command, environment, place=INSIDE):
        super().__init__(daemon=True)
        self.process = subprocess.Popen(place + command, env=os.environ | environment, text=True,
                                        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)
        self.writes, self.errors, self.last_words = [], [], ""
        self.start()

    def run(self):
        for line in self.process.stdout:
            self.last_words = line
            kind, _, words = line.strip().partition(" ")
            if kind in ("ok", "error"):
                (self.errors if kind == "error" else self.writes).append((time.monotonic(), words))

    def await_writes(self, after):
        while not self.writes or self.writes[-1][0] < after:
            if not self.is_alive() or time.monotonic() > after + LIMIT_SECONDS:
                sys.exit(f"{self.process.args[-5:]} does not write: {self.last_words}")
            time.sleep(0.1)

    def end(self):
        if self.is_alive():
            os.killpg(self.process.pid, signal.SIGKILL)

    def trouble(self, since):
        """The longest pause between two acknowledged writes, and the words of each error."""
        pause = max(after - before for (before, _), (after, _) in itertools.pairwise(self.writes) if after > since)
        return pause, [words for at, words in self.errors if at > since]


@contextlib.contextmanager
def writing(commands, environment, place=INSIDE):
    """Gives the clients by name, once all of them write."""
    clients = {}
    try:
        # One after the other: a machine that starts all at once is too busy for their time-outs.
        for name, command in commands.items():
            clients[name] = Client(command, environment, place)
            clients[name].await_writes(time.monotonic())
        time.sleep(2)
        yield clients
    finally:
        for client in clients.values():
            client.end()


def summary(troubles):
    pauses, errors = [pause for pause, _ in troubles], [len(errors) for _, errors in troubles]
    return f"median {statistics.median(pauses):6.2f} s   worst {max(pauses):6.2f} s   errors {min(errors)} to {max(errors)}"


def kill_primary(cluster):
    labels = {"valkey.gomomento.com/shard": "0", "valkey.gomomento.com/role": "primary"}
    send([pod for pod in cluster.pods() if labels.items() <= pod["metadata"]["labels"].items()], signal.SIGKILL)
