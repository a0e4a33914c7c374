"""The silent death of a Kubernetes node under a primary."""
import contextlib
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator

from ground import DEV, Connection, kubectl, objects
from load import Cluster, send


def away_from_the_operator(cluster: Cluster, primary: Callable[[Cluster], dict]) -> dict:
    """Returns the primary's pod. It fails over until it runs on another Kubernetes node than the operator."""
    operators = {pod["spec"]["nodeName"] for pod in objects("valkey-operator", "pods")}
    for _ in range(5):
        pod = primary(cluster)
        if pod["spec"]["nodeName"] not in operators:
            return pod
        send([pod], signal.SIGKILL)
        while any(other["metadata"]["uid"] == pod["metadata"]["uid"] for other in cluster.pods()):
            time.sleep(0.5)
        cluster.healthy()
    sys.exit("each new primary runs on the operator's Kubernetes node")


@contextlib.contextmanager
def dead(pod: dict) -> Iterator[float]:
    """Kills the Kubernetes node of a pod, gives the time of its death, and starts it again afterwards."""
    node, witness = pod["spec"]["nodeName"], Connection(pod["status"]["podIP"], timeout=3)
    killing = subprocess.Popen(DEV + ["node", node, "kill"])
    try:
        yield last_answer(witness, killing)
    finally:
        killing.wait()
        subprocess.run(DEV + ["node", node, "start"], check=True)
        kubectl("wait", "--for=condition=Ready", f"node/{node}", "--timeout=90s")


def last_answer(witness: Connection, killing: subprocess.Popen) -> float:
    """Fails if the connection is closed, because clients would then need no time-out."""
    answered_at = time.monotonic()
    try:
        while killing.poll() in (None, 0):
            witness.call("PING")
            answered_at = time.monotonic()
            time.sleep(0.02)
    except TimeoutError:
        return answered_at
    except OSError as error:
        sys.exit(f"the Kubernetes node did not die silently: {error}")
    sys.exit("the Kubernetes node could not be killed")
