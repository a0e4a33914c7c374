"""Kubernetes nodes as models, for ./dev bench fleet. The real scheduler gives them pods, and they start a model server for each."""
import base64
import concurrent.futures
import http.client
import http.server
import json
import os
import re
import ssl
import subprocess
import tempfile
import threading
import time
import traceback
from collections.abc import Iterator
from typing import Any

from model_servers import Server, Servers

LABEL = "example.com/model"
LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
RENEW_SECONDS = 15
KUBELET_PORT = 11250
Json = dict[str, Any]


class Api:
    """The API server, with one connection for each thread. kubectl would take a process for each call."""

    def __init__(self) -> None:
        with open(os.environ["VALKEY_OPERATOR_IT_KUBECONFIG"]) as file:
            fields = dict(re.findall(r"(server|certificate-authority-data|token): ([^\s}]+)", file.read()))
        self.host = fields["server"].removeprefix("https://")
        self.tls = ssl.create_default_context(cadata=base64.b64decode(fields["certificate-authority-data"]).decode())
        self.login = {"Authorization": "Bearer " + fields["token"]}
        self.own = threading.local()

    def call(self, verb: str, path: str, body: Json | None = None) -> Json:
        """Returns the answer, or nothing if the object is missing or exists already."""
        kind = "application/merge-patch+json" if verb == "PATCH" else "application/json"
        if time.monotonic() > getattr(self.own, "used_at", -60) + 30:
            self.own.connection = http.client.HTTPSConnection(self.host, context=self.tls)
        self.own.connection.request(verb, path, body and json.dumps(body), self.login | {"Content-Type": kind})
        response = self.own.connection.getresponse()
        answer: Json = json.load(response)
        self.own.used_at = time.monotonic()
        if response.status >= 400 and response.status not in (404, 409):
            raise OSError(f"{verb} {path}: {answer.get('message')}")
        return answer if response.status < 400 else {}

    def watch(self, path: str) -> Iterator[tuple[str, Json]]:
        """Yields each object as it is now, and then each change, for ever."""
        while True:
            connection = http.client.HTTPSConnection(self.host, context=self.tls)
            connection.request("GET", path + ("&" if "?" in path else "?") + "watch=true", headers=self.login)
            for line in connection.getresponse():
                event = json.loads(line)
                if event["type"] != "ERROR":
                    yield event["type"], event["object"]


def now(micros: str = "") -> str:
    return time.strftime(f"%Y-%m-%dT%H:%M:%S{micros}Z", time.gmtime())


class Logs(http.server.BaseHTTPRequestHandler):
    """What each kubelet answers when the API server asks for a pod's log."""

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"\n")

    def log_message(self, *_: object) -> None:
        """Prints nothing."""


def serve_logs() -> None:
    """The local API server takes any certificate from a kubelet."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.NamedTemporaryFile() as pem:
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=kubelet", "-keyout", pem.name, "-out", pem.name],
                       check=True, capture_output=True)
        tls.load_cert_chain(pem.name)
    http.server.ThreadingHTTPServer.request_queue_size = 128
    server = http.server.ThreadingHTTPServer(("", KUBELET_PORT), Logs)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()


class Kubelets:
    """So many Kubernetes nodes. Each pod gets the status of a real one, with its own address and size."""

    def __init__(self, api: Api, servers: Servers, count: int, real_status: Json) -> None:
        self.api, self.servers, self.real_status = api, servers, real_status
        self.zones = {f"model-{number}": f"zone-{'abc'[number % 3]}" for number in range(count)}
        self.addresses = {name: f"10.200.255.{number}" for number, name in enumerate(self.zones, 1)}
        self.alive = set(self.zones)
        serve_logs()
        self.running: dict[str, tuple[Json, Server]] = {}
        self.handled: set[tuple[str, str]] = set()
        self.work = concurrent.futures.ThreadPoolExecutor(4)
        for name, zone in self.zones.items():
            self.register(name, zone)
            threading.Thread(target=self.renew, args=(name,), daemon=True).start()
        threading.Thread(target=self.follow, daemon=True).start()

    def register(self, name: str, zone: str) -> None:
        room = {"cpu": "1000", "memory": "1Ti", "ephemeral-storage": "1Ti", "pods": "1000"}
        self.api.call("POST", "/api/v1/nodes", {
            "metadata": {"name": name, "labels": {
                LABEL: "true", "kubernetes.io/os": "linux", "kubernetes.io/hostname": name, "topology.kubernetes.io/zone": zone}},
            "spec": {"taints": [{"key": LABEL, "effect": "NoSchedule"}]},
            "status": {"addresses": [{"type": "InternalIP", "address": self.addresses[name]}],
                       "daemonEndpoints": {"kubeletEndpoint": {"Port": KUBELET_PORT}}, "capacity": room, "allocatable": room, "conditions": [
                {"type": "Ready", "status": "True", "lastHeartbeatTime": now(), "lastTransitionTime": now()}]}})
        self.api.call("POST", LEASES, {"metadata": {"name": name}, "spec": {"holderIdentity": name, "renewTime": now(".000000")}})

    def renew(self, name: str) -> None:
        """Each Kubernetes node renews its own lease. One after the other, the last ones would expire behind a slow API server."""
        while name in self.alive:
            self.api.call("PATCH", f"{LEASES}/{name}", {"spec": {"renewTime": now(".000000")}})
            time.sleep(RENEW_SECONDS)

    def follow(self) -> None:
        for event, pod in self.api.watch("/api/v1/pods?labelSelector=app.kubernetes.io/name%3Dvalkey"):
            wish = "delete" if "deletionTimestamp" in pod["metadata"] else "start"
            task = (pod["metadata"]["uid"], wish)
            if event != "DELETED" and pod["spec"].get("nodeName") in self.alive and task not in self.handled:
                self.handled.add(task)
                brief = {key: pod["metadata"][key] for key in ("uid", "name", "namespace")}
                brief |= {"node": pod["spec"]["nodeName"], "cluster": pod["metadata"]["labels"]["app.kubernetes.io/instance"],
                          "resources": pod["spec"]["containers"][0]["resources"]}
                self.work.submit(getattr(self, wish), brief).add_done_callback(self.tell_failure)

    @staticmethod
    def tell_failure(task: concurrent.futures.Future[None]) -> None:
        if task.exception():
            traceback.print_exception(task.exception())

    @staticmethod
    def path(pod: Json) -> str:
        return f"/api/v1/namespaces/{pod['namespace']}/pods/{pod['name']}"

    def start(self, pod: Json) -> None:
        files = self.api.call("GET", f"/api/v1/namespaces/{pod['namespace']}/secrets/{pod['cluster']}-access")["data"]
        server = self.servers.start(*(base64.b64decode(files[name]).decode() for name in ("users.acl", "replication.conf")))
        self.running[pod["uid"]] = pod, server
        status: Json = self.real_status | {"podIP": server.ip, "podIPs": [{"ip": server.ip}], "startTime": now()}
        # With the size of the real pod, the operator would wait for a resize.
        size = {"resources": pod["resources"], "allocatedResources": pod["resources"]["requests"]}
        status["containerStatuses"] = [container | size for container in status["containerStatuses"]]
        self.api.call("PATCH", self.path(pod) + "/status", {"status": status})

    def delete(self, pod: Json) -> None:
        _, server = self.running.pop(pod["uid"], (None, None))
        if server and not server.died_at:
            self.servers.end([server])
        self.api.call("DELETE", self.path(pod), {"gracePeriodSeconds": 0})

    def report_kill(self, pod: Json) -> None:
        """Tells Kubernetes of a server that kill -9 has ended."""
        ended = {"ready": False, "started": False, "state": {"terminated": {"exitCode": 137, "reason": "Error", "finishedAt": now()}}}
        self.api.call("PATCH", self.path(pod) + "/status", {"status": {
            "phase": "Failed", "conditions": [{"type": "Ready", "status": "False", "lastTransitionTime": now()}],
            "containerStatuses": [container | ended for container in self.real_status["containerStatuses"]]}})

    def on(self, node: str) -> list[Server]:
        return [server for pod, server in list(self.running.values()) if pod["node"] == node]

    def cut_power(self, node: str) -> float:
        """Ends a Kubernetes node with its servers, without a word to anybody. Returns when."""
        self.alive.discard(node)
        self.servers.silence(self.addresses[node])
        return self.servers.end(self.on(node), silently=True)
