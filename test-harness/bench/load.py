"""A cluster to measure, and a client that writes to it."""
import contextlib
import os
import sys
import threading
import time

from ground import (Connection, enter_network, is_ready, kubectl, make_cluster, make_namespace, objects,
                    processes)

NAMESPACE = "bench-load"
HOST = f"bench.{NAMESPACE}.svc.cluster.local"
LIMIT_SECONDS = 240
WRITES_PER_SECOND = 300
LEDGER_KEYS = 20000

# What a server may use of a core. The three nodes of the local Kubernetes have two cores each, which is room for nine servers
# beside the sample cluster.
CORES = "500m"


def slot(key):
    crc = 0
    for byte in key.encode():
        crc ^= byte << 8
        for _ in range(8):
            crc = (crc << 1 ^ 0x1021 if crc & 0x8000 else crc << 1) & 0xFFFF
    return crc % 16384


class Client:
    """Finds its way as a cluster client does: by redirects, and by asking anybody when a server is gone."""

    def __init__(self, addresses, patience=60):
        self.addresses, self.patience = addresses, patience
        self.owners, self.connections = {}, {}
        self.learn()

    def learn(self, without=None):
        """Asks whom it is connected to; else those who are there now, as the name of the cluster's Service gives them."""
        if not any(self.ask(ip) for ip in list(self.connections) if ip != without):
            any(self.ask(ip) for ip in self.addresses() if ip != without)

    def ask(self, ip):
        """Whether a server told who owns what."""
        try:
            if b"cluster_enabled:0" in self.once(ip, "INFO", "cluster"):
                self.owners = dict.fromkeys(range(16384), ip)
                return self.once(ip, "ROLE")[0] == b"master"
            for first, last, owner, *_ in self.once(ip, "CLUSTER", "SLOTS"):
                for number in range(int(first), int(last) + 1):
                    self.owners[number] = owner[0].decode()
            return True
        except (OSError, ValueError):
            return False

    def once(self, ip, *command):
        try:
            if ip not in self.connections:
                self.connections[ip] = Connection(ip)
            return self.connections[ip].call(*command)
        except OSError:
            self.connections.pop(ip, None)
            raise

    def call(self, key, *command):
        number = slot(key)
        deadline = time.monotonic() + self.patience
        while True:
            try:
                return self.once(self.owners[number], *command)
            except ValueError as error:
                words = str(error).split()
                if words[0] == "MOVED":
                    self.owners[number] = words[2].rsplit(":", 1)[0]
                    continue
                if words[0] in ("READONLY", "LOADING"):
                    self.learn(without=self.owners[number])
                if words[0] == "ASK":
                    ip = words[2].rsplit(":", 1)[0]
                    try:
                        self.once(ip, "ASKING")
                        return self.once(ip, *command)
                    except (OSError, ValueError):
                        pass
            except (OSError, KeyError):
                self.learn(without=self.owners.get(number))
            if time.monotonic() > deadline:
                raise TimeoutError(f"{command} was not answered for {self.patience} s")
            time.sleep(0.005)


class Writer(threading.Thread):
    """Keeps the last acknowledged value of each key; values only grow."""

    def __init__(self, addresses, patience=60):
        super().__init__(daemon=True)
        self.client = Client(addresses, patience)
        self.ledger, self.count, self.gap, self.stopped = {}, 0, 0.0, False
        self.start()

    def run(self):
        due = time.monotonic()
        while not self.stopped:
            key = f"ledger:{self.count % LEDGER_KEYS}"
            begin = time.monotonic()
            self.client.call(key, "SET", key, self.count)
            now = time.monotonic()
            self.ledger[key] = self.count
            self.count += 1
            self.gap = max(self.gap, now - begin)
            due = max(due + 1 / WRITES_PER_SECOND, now - 0.1)
            time.sleep(max(0, due - now))

    def lost(self):
        self.stopped = True
        self.join()
        lost = 0
        for key, value in self.ledger.items():
            found = self.client.call(key, "GET", key)
            # One that was overwritten without an acknowledgement is there, too.
            lost += found is None or int(found) < value
        return lost


class Cluster:
    """The cluster `bench`. `more` has further fields of its spec."""

    def __init__(self, shards, replicas, **more):
        self.more = more
        self.apply(shards, replicas)
        self.healthy()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        kubectl("-n", NAMESPACE, "delete", "valkeycluster", "bench", "--cascade=foreground", "--timeout=90s")

    def write(self, keys):
        self.writer = Writer(self.addresses)
        self.fill(keys)
        self.writer.gap = 0.0

    def apply(self, shards, replicas):
        self.shards, self.replicas = shards, replicas
        make_cluster(NAMESPACE, "bench", NAMESPACE, shards, replicas, **self.more)

    def fill(self, keys):
        by_owner = {}
        for number in range(keys):
            key = f"key:{number}"
            by_owner.setdefault(self.writer.client.owners[slot(key)], []).append(("SET", key, "x" * 64))
        for ip, commands in by_owner.items():
            connection = Connection(ip)
            for begin in range(0, len(commands), 500):
                connection.send(*commands[begin:begin + 500])

    def addresses(self):
        return [pod["status"]["podIP"] for pod in self.pods() if is_ready(pod)]

    def pods(self, primary=None):
        pods = [pod for pod in objects(NAMESPACE, "pods") if "deletionTimestamp" not in pod["metadata"]]
        if primary is None:
            return pods
        return [pod for pod in pods if self.role(pod) == (b"master" if primary else b"slave")]

    @staticmethod
    def role(pod):
        try:
            return Connection(pod["status"]["podIP"]).call("ROLE")[0]
        except (OSError, KeyError, ValueError):
            return b""

    def problem(self):
        """What is not as it should be, or nothing."""
        cluster, = objects(NAMESPACE, "valkeyclusters")
        status = cluster.get("status", {})
        if status.get("state") != "Active" or status.get("observedGeneration") != cluster["metadata"]["generation"]:
            return status.get("message", "no status")
        pods = self.pods()
        wanted = self.shards * (1 + self.replicas)
        if len(pods) != wanted:
            return f"{len(pods)} pods"
        if self.more:
            return None  # Servers with users or TLS don't answer strangers.
        for pod in pods:
            try:
                connection = Connection(pod["status"]["podIP"])
                info = connection.call("CLUSTER", "INFO").decode()
                if "cluster_state:ok" not in info or f"cluster_known_nodes:{wanted}\r" not in info:
                    return f"{pod['metadata']['name']}: {info.split()[0]}"
                if "master_link_status:down" in connection.call("INFO", "replication").decode():
                    return f"{pod['metadata']['name']} is out of sync"
            except (OSError, ValueError) as error:
                return str(error)
        return None

    def healthy(self):
        deadline = time.monotonic() + LIMIT_SECONDS
        while (wrong := self.problem()):
            if time.monotonic() > deadline:
                sys.exit(f"the cluster is not healthy within {LIMIT_SECONDS} s: {wrong}")
            time.sleep(0.1)


def send(pods, number):
    for pid in [pid for pod in pods for pid in processes(pod, "valkey-server")]:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def apply_config(directive, cores=CORES, version="9.1.2", memory="256Mi", cpu_limit=True):
    kubectl("apply", "-f", "-", stdin=f"""
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyImage
metadata: {{name: {NAMESPACE}}}
spec: {{repository: docker.io/valkey/valkey, tag: "{version}", version: "{version}"}}
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyConfig
metadata: {{name: {NAMESPACE}}}
spec:
  imageRef: {NAMESPACE}
  authentication: None
  resources: {{cpu: {cores}, memory: {memory}{"" if cpu_limit else ", cpuLimit: None"}}}
  valkey: {{{directive}}}
""")


@contextlib.contextmanager
def own_namespace():
    enter_network()
    make_namespace(NAMESPACE)
    try:
        yield
    finally:
        kubectl("delete", "namespace", NAMESPACE, "--ignore-not-found", "--timeout=90s")
        kubectl("delete", "valkeyconfig,valkeyimage", NAMESPACE, "--ignore-not-found")
