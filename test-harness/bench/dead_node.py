"""The silent death of a Kubernetes node under a primary."""
import contextlib
import subprocess
import sys
import time
from collections.abc import Callable, Iterator

from ground import DEV, Connection, kubectl, objects
from load import Cluster

TAINT = "example.com/no-operator"
FIRST_STEPS_SECONDS = 8


def away_from_the_operator(cluster: Cluster, primary: Callable[[Cluster], dict]) -> dict:
    """Returns the primary's pod, after moving the operator if it runs on the same Kubernetes node."""
    pod = primary(cluster)
    move_operator_off(pod["spec"]["nodeName"])
    return pod


def move_operator_off(node: str) -> None:
    if any(operator["spec"]["nodeName"] == node for operator in objects("valkey-operator", "pods")):
        with kept_off([node]):
            kubectl("delete", "-n", "valkey-operator", "pods", f"--field-selector=spec.nodeName={node}")
            kubectl("rollout", "status", "-n", "valkey-operator", "deployment/valkey-operator")
        time.sleep(FIRST_STEPS_SECONDS)


@contextlib.contextmanager
def kept_off(nodes: list[str]) -> Iterator[None]:
    """Keeps new pods off these Kubernetes nodes. The operator would take a cordon for a drain, and move the clusters' pods."""
    kubectl("taint", "--overwrite", "nodes", *nodes, f"{TAINT}:NoSchedule")
    try:
        yield
    finally:
        kubectl("taint", "nodes", *nodes, f"{TAINT}-")


@contextlib.contextmanager
def dead(pod: dict) -> Iterator[float]:
    """Kills the Kubernetes node of a pod, gives the time of its death, and starts it again afterwards."""
    node, witness = pod["spec"]["nodeName"], Connection(pod["status"]["podIP"], timeout=3)
    killing = subprocess.Popen(DEV + ["node", node, "kill"])
    try:
        yield last_answer(witness, killing)
    finally:
        killing.wait()
        start(node)


@contextlib.contextmanager
def killed(node: str) -> Iterator[None]:
    """Like `dead`, without a witness."""
    subprocess.run(DEV + ["node", node, "kill"], check=True)
    try:
        yield
    finally:
        start(node)


def start(node: str) -> None:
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
