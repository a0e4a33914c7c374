"""A standalone cluster to measure, and what can happen to its primary."""
import contextlib
import signal
import time

from dead_node import away_from_the_operator, dead
from ground import Connection, kubectl, until
from load import NAMESPACE, Cluster, send

SERVICE = "bench-primary"


def info(ip, section):
    """The fields of INFO, or none while the server does not answer."""
    with contextlib.suppress(OSError, ValueError):
        lines = Connection(ip, timeout=0.2).call("INFO", section).decode().splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)
    return {}


def has_replica(ip):
    return "state=online" in info(ip, "replication").get("slave0", "")


class Standalone(Cluster):
    """The cluster `bench` with one replica. Each event returns when the cluster is healthy again."""

    def __init__(self, **more):
        super().__init__(1, 1, mode="Standalone", **more)
        self.ip = kubectl("-n", NAMESPACE, "get", "service", SERVICE, "-o", "jsonpath={.spec.clusterIP}")
        until("a primary with a replica behind the Service", lambda: has_replica(self.ip))

    def kill(self):
        with self.replacing(self.pods(primary=True)) as pods:
            send(pods, signal.SIGKILL)

    def kill_replica(self) -> None:
        old = self.pods(primary=False)
        send(old, signal.SIGKILL)
        until("the end of the old replica", lambda: old[0]["metadata"]["uid"] not in (pod["metadata"]["uid"] for pod in self.pods()))
        self.healthy()

    def lose_replicas_node(self) -> None:
        with dead(away_from_the_operator(self, lambda cluster: cluster.pods(primary=False)[0])):
            # A primary that still required its replica would refuse writes after 12 s.
            time.sleep(15)
        self.healthy()

    def lose_node(self) -> None:
        with dead(away_from_the_operator(self, lambda cluster: cluster.pods(primary=True)[0])):
            # Kubernetes takes most of the minute that `until` allows.
            time.sleep(20)
            until("a new primary behind the Service", lambda: info(self.ip, "replication"))
        self.healthy()

    def delete(self):
        with self.replacing(self.pods(primary=True)) as (pod,):
            kubectl("-n", NAMESPACE, "delete", "pod", "--wait=false", pod["metadata"]["name"])

    def roll(self):
        with self.replacing(self.pods()):
            kubectl("-n", NAMESPACE, "annotate", "--overwrite", "valkeycluster", "bench",
                    f"valkey.gomomento.com/restart-at={time.strftime('%FT%TZ', time.gmtime())}")

    @contextlib.contextmanager
    def replacing(self, pods):
        old, primary = {pod["metadata"]["uid"] for pod in pods}, Connection(self.ip, timeout=120)
        yield pods
        # kubectl takes much of a core, so it must not run during the failover. This connection ends with the old primary.
        with contextlib.suppress(ConnectionError):
            primary.socket.recv(1)
        until("a primary with a replica behind the Service", lambda: has_replica(self.ip))
        until("the end of the old pods", lambda: old.isdisjoint(pod["metadata"]["uid"] for pod in self.pods()))
        self.healthy()
