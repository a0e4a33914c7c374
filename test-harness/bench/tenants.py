"""Sharded and standalone clusters with a password and volumes, as applications see them, and the events that they go through."""
import collections
import contextlib
import datetime
import json
import os
import pathlib
import signal
import ssl
import subprocess
import sys
import time
from collections.abc import Callable, Iterator

from dead_node import killed, move_operator_off
from ground import KUBECTL, REPOSITORY, Connection, is_ready, kubectl, make_cluster
from load import NAMESPACE, send
from secured import issue

KEYS = [f"app:{{{number}}}" for number in range(8)]
LIMIT_SECONDS = 400
ADMIN = f"{NAMESPACE}-admin"
WITH_DEFAULTS = f"{NAMESPACE}-application"
LOGIN_WITH_DEFAULTS = "bare:bare"
LABEL = "valkey.gomomento.com/"


def apply(kind: str, name: str, version: str = "v1", **fields: object) -> None:
    kubectl("apply", "-n", NAMESPACE, "-f", "-", stdin=json.dumps({"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}))


@contextlib.contextmanager
def own_roles() -> Iterator[None]:
    version = LABEL + "v1alpha1"
    apply("ValkeyRole", ADMIN, version, spec={"categories": [{"name": "all", "access": "allow"}]})
    apply("ValkeyRole", f"{NAMESPACE}-clock", version, spec={"commands": [{"name": "time", "access": "allow"}]})
    shipped = kubectl("create", "--dry-run=client", "-f", f"{REPOSITORY}/deploy/catalog.yaml", "-o", 'jsonpath={.metadata.name} {.spec}{"\\n"}')
    apply("ValkeyRole", WITH_DEFAULTS, version, spec=json.loads(dict(line.split(" ", 1) for line in shipped.splitlines())["application"]))
    try:
        yield
    finally:
        kubectl("delete", "valkeyrole", ADMIN, f"{NAMESPACE}-clock", WITH_DEFAULTS)


class Tenant:
    """One cluster. `folder` has the files that a kubelet would mount into an application's pod."""

    def __init__(self, name: str, mode: str, tls: bool, folder: pathlib.Path, **more: str):
        self.name, self.mode, self.tls, self.folder = name, mode, tls, folder / name
        self.sharded = mode == "Cluster"
        self.links: dict[str, Connection] = {}
        self.owners: dict[str, str] = {}
        self.addresses: list[str] = []
        self.variables: dict[str, str] = {}
        self.folder.mkdir()
        self.mount("username", "app")
        self.mount("password", "first")
        apply("Secret", name, stringData={"first": "first", "second": "second", "admin": "admin", "bare": "bare"})
        apply("PersistentVolumeClaim", f"{name}-backups", spec={"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "256Mi"}}})
        self.certify()
        make_cluster(NAMESPACE, name, NAMESPACE, 3 if self.sharded else 1, 1, mode=mode, acl=self.users("first"), storage={"size": "256Mi"},
                     backup={"store": {"volume": {"claimName": f"{name}-backups"}}}, **({"tls": {"secretRef": f"{name}-tls"}} if tls else {}), **more)

    def users(self, *passwords: str) -> list[dict]:
        def user(name: str, keys: tuple[str, ...], roles: list[str]) -> dict:
            return {"username": name, "passwordSecretRefs": [{"name": self.name, "key": key} for key in keys],
                    "permissions": [{"roleRef": role, "keys": [{"pattern": "*"}], "channels": ["*"]} for role in roles]}

        of_queues = [] if self.sharded else ["lister", f"{NAMESPACE}-clock"]
        # Clients with their defaults have the rights of the user in the connection Secret.
        return [user("app", passwords, ["writer", "cluster-client", *of_queues]), user("bare", ("bare",), [WITH_DEFAULTS]),
                user("admin", ("admin",), [ADMIN])]

    def certify(self) -> None:
        """Fills the TLS Secret from a new CA."""
        host = f"{NAMESPACE}.svc.cluster.local"
        names = [f"{self.name}{suffix}.{host}" for suffix in ("", "-primary", "-replicas")] + [f"*.{self.name}.{host}"]
        apply("Secret", f"{self.name}-tls", stringData=issue(names))

    def mount(self, name: str, text: str) -> None:
        (self.folder / "next").write_text(text)
        (self.folder / "next").replace(self.folder / name)

    def read_connection(self) -> None:
        """Brings the variables and the mounted CA up to date."""
        data = json.loads(kubectl("-n", NAMESPACE, "get", "configmap", f"{self.name}-connection", "-o", "json"))["data"]
        if "ca.crt" in data:
            self.mount("ca.crt", data.pop("ca.crt"))
        self.variables = data | {"VALKEY_CA": f"{self.folder}/ca.crt", "VALKEY_LOGIN": str(self.folder)}

    def pods(self, **labels: str) -> list[dict]:
        wanted = {"app.kubernetes.io/instance": self.name, "app.kubernetes.io/name": "valkey"} | {LABEL + key: value for key, value in labels.items()}
        selector = ",".join(f"{key}={value}" for key, value in wanted.items())
        return json.loads(kubectl("get", "--raw", f"/api/v1/namespaces/{NAMESPACE}/pods?labelSelector={selector}"))["items"]

    def patch(self, **spec: object) -> None:
        kubectl("-n", NAMESPACE, "patch", "valkeycluster", self.name, "--type=merge", "-p", json.dumps({"spec": spec}))

    def call_at(self, ip: str, *command: object) -> object:
        try:
            if ip not in self.links:
                context = ssl.create_default_context() if self.tls else None
                if context:
                    # The applications verify the servers. This client must also work while the CA changes.
                    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
                link = Connection(ip, tls=context)
                link.call("AUTH", "admin", "admin")
                self.links[ip] = link
            return self.links[ip].call(*command)
        except OSError:
            self.links.pop(ip, None)
            raise

    def accepts(self, command: str, key: str, *words: object) -> bool:
        """Whether any server takes a command. It knows nothing that could be out of date, so it tells when the cluster works."""
        for ip in sorted(self.addresses, key=lambda address: address != self.owners.get(key)):
            with contextlib.suppress(OSError, ValueError):
                self.call_at(ip, command, key, *words)
                self.owners[key] = ip
                return True
        return False

    def works(self, dead_node: str = "") -> bool:
        if self.sharded:
            self.addresses = [pod["status"]["podIP"] for pod in self.pods() if is_ready(pod) and pod["spec"]["nodeName"] != dead_node]
        elif not self.addresses:
            self.addresses = [kubectl("-n", NAMESPACE, "get", "service", f"{self.name}-primary", "-o", "jsonpath={.spec.clusterIP}")]
        return all(self.accepts("SET", key, "x") for key in KEYS)

    def is_active(self) -> bool:
        cluster = json.loads(kubectl("-n", NAMESPACE, "get", "valkeycluster", self.name, "-o", "json"))
        status = cluster.get("status", {})
        return (status.get("state") == "Active" and status["observedGeneration"] == cluster["metadata"]["generation"]
                and [is_ready(pod) for pod in self.pods()] == [True] * 2 * cluster["spec"]["shards"])

    def await_(self, what: str, holds: Callable[[], object]) -> None:
        deadline = time.monotonic() + LIMIT_SECONDS
        while not holds():
            if time.monotonic() > deadline:
                sys.exit(f"{self.name} waited {LIMIT_SECONDS} s for {what}:\n{self.plugin('explain')}")
            time.sleep(1)

    def settle(self) -> None:
        self.await_("the state Active", self.is_active)

    def await_gone(self, pods: list[dict]) -> None:
        old = {pod["metadata"]["uid"] for pod in pods}
        self.await_("the end of the old pods", lambda: old.isdisjoint(pod["metadata"]["uid"] for pod in self.pods()))

    def plugin(self, command: str, *words: str) -> str:
        environment = os.environ | {"PATH": f"{os.path.dirname(KUBECTL[0])}:{os.environ['PATH']}", "KUBECONFIG": KUBECTL[2]}
        return subprocess.run([f"{REPOSITORY}/deploy/plugin/kubectl-valkey", command, self.name, *words, "-n", NAMESPACE],
                              env=environment, check=True, text=True, stdout=subprocess.PIPE).stdout

    # Each event returns when its cause is over. The cluster may still be on its way back then.

    def crash(self) -> None:
        send(self.pods(shard="0", role="primary"), signal.SIGKILL)

    def roll(self) -> None:
        old = self.pods()
        self.plugin("restart")
        self.await_gone(old)

    def lose_all_pods(self) -> None:
        send(self.pods(), signal.SIGKILL)

    def reshard(self, shards: int) -> None:
        if self.sharded:
            self.patch(shards=shards)
            self.settle()

    def restore(self) -> None:
        name = f"{self.name}-{datetime.datetime.now(datetime.UTC):%H%M%S}"
        self.plugin("backup", name)
        self.plugin("restore", name, "--yes")

    def delete(self) -> None:
        kubectl("-n", NAMESPACE, "delete", "valkeycluster", self.name, "--wait=false")

    def change_password(self) -> None:
        """As the manual says: add the new password, give it to the applications, and remove the old one."""
        self.patch(acl=self.users("first", "second"))
        self.settle()
        self.mount("password", "second")
        self.patch(acl=self.users("second"))
        self.settle()

    def change_ca(self) -> None:
        """No open connection needs the new CA. So the applications' connections are closed afterwards, as any later event would do."""
        def trusted() -> str:
            self.read_connection()
            return (self.folder / "ca.crt").read_text()

        if self.tls:
            old = trusted().strip()
            self.certify()
            self.await_("the end of the old CA", lambda: old not in trusted())
            self.settle()
            for pod in self.pods():
                self.links.clear()
                self.call_at(pod["status"]["podIP"], "CLIENT", "KILL", "USER", "app")


def drain(tenants: list[Tenant]) -> None:
    """Drains Kubernetes nodes, one after the other, until a primary of each cluster has had to move."""
    while tenants:
        nodes = {tenant: {pod["spec"]["nodeName"] for pod in tenant.pods(role="primary")} for tenant in tenants}
        (node, _), = collections.Counter(node for of_tenant in nodes.values() for node in of_tenant).most_common(1)
        names = ",".join(tenant.name for tenant in tenants)
        try:
            kubectl("drain", node, "--delete-emptydir-data", f"--pod-selector=app.kubernetes.io/instance in ({names})", f"--timeout={LIMIT_SECONDS}s")
        finally:
            kubectl("uncordon", node)
        tenants = [tenant for tenant in tenants if node not in nodes[tenant]]


@contextlib.contextmanager
def dead_node(sharded: Tenant, standalone: Tenant) -> Iterator[str]:
    """Kills a Kubernetes node that has a primary of each cluster, and gives its name."""
    node = standalone.pods(role="primary")[0]["spec"]["nodeName"]
    move_operator_off(node)

    def there(role: str) -> list[dict]:
        return [pod for pod in sharded.pods(role=role) if pod["spec"]["nodeName"] == node]

    if not there("primary") and there("replica"):
        sharded.call_at(there("replica")[0]["status"]["podIP"], "CLUSTER", "FAILOVER")
        sharded.await_(f"a primary on {node}", lambda: there("primary"))
    with killed(node):
        yield node
