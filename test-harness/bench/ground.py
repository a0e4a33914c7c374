"""What the benchmarks on a real Kubernetes share: kubectl, a place of their own, and connections to servers."""
import collections
import json
import os
import socket
import subprocess
import sys
import time
from collections.abc import Callable

UTIME, STIME, STARTTIME = 14, 15, 22
KUBECTL = [os.path.join(os.environ["VALKEY_OPERATOR_IT_BIN_DIR"], "kubectl"),
           "--kubeconfig", os.environ["VALKEY_OPERATOR_IT_KUBECONFIG"]]
REPOSITORY = os.environ["VALKEY_OPERATOR_IT_REPOSITORY"]
# ./dev gives a program the cluster's DNS only if it is called from outside of the cluster's network.
OUTSIDE, MOUNTS = (f"/proc/{os.getpid()}/fd/{os.open(f'/proc/self/ns/{kind}', os.O_RDONLY)}" for kind in ("net", "mnt"))
DEV = ["nsenter", f"--net={OUTSIDE}", f"--mount={MOUNTS}", f"--wd={os.getcwd()}",
       os.path.join(REPOSITORY, "dev"), "--name", os.environ["VALKEY_OPERATOR_IT_INSTANCE"]]


def kubectl(*arguments, stdin=None):
    return subprocess.run(KUBECTL + list(arguments), input=stdin, text=True, check=True, capture_output=True).stdout


def built(folder):
    """Builds a folder of test-harness, and returns where its programs are. Call it before enter_network."""
    script = os.path.join(REPOSITORY, "test-harness", folder, "build.sh")
    return subprocess.run([script], check=True, text=True, stdout=subprocess.PIPE).stdout.splitlines()[-1]


def tool(name):
    """The command of a program of the server's image, with the libraries that came with it."""
    root = os.environ["VALKEY_9_1_ROOT"]
    libraries = f"{root}/usr/lib/x86_64-linux-gnu"
    return [f"{libraries}/ld-linux-x86-64.so.2", "--library-path", libraries, "--argv0", name, f"{root}/usr/bin/{name}"]


def until(what: str, holds: Callable[[], object], seconds: float = 60, pause: float = 0.02) -> float:
    """Waits for something to hold, and returns the seconds that it took. The pause is the resolution of that figure."""
    begin = time.monotonic()
    while not holds():
        if time.monotonic() > begin + seconds:
            sys.exit(f"waited for {seconds} s for {what}")
        time.sleep(pause)
    return time.monotonic() - begin


def objects(namespace, kind):
    return json.loads(kubectl("-n", namespace, "get", kind, "-o", "json"))["items"]


def is_ready(pod):
    conditions = pod.get("status", {}).get("conditions", [])
    return any(it["type"] == "Ready" and it["status"] == "True" for it in conditions)


def lead():
    """The name of the operator's pod that holds the Lease."""
    return kubectl("-n", "valkey-operator", "get", "lease/valkey-operator", "-o", "jsonpath={.spec.holderIdentity}")


def make_namespace(name):
    kubectl("apply", "-f", "-", stdin=f"apiVersion: v1\nkind: Namespace\nmetadata: {{name: {name}}}\n")


def make_cluster(namespace, name, config, shards, replicas, **more):
    kubectl("apply", "-f", "-", stdin=json.dumps({
        "apiVersion": "valkey.gomomento.com/v1alpha1", "kind": "ValkeyCluster",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"configRef": config, "shards": shards, "replicasPerShard": replicas, **more}}))


def processes(pod, program):
    """The ids of those processes in a pod's cgroup whose command line names a program."""
    uid, found = pod["metadata"]["uid"], []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{pid}/cgroup") as groups, open(f"/proc/{pid}/cmdline") as line:
                if uid in groups.read().replace("_", "-") and program in line.read():
                    found.append(int(pid))
        except OSError:
            pass
    return found


def rss(pid):
    """MiB."""
    with open(f"/proc/{pid}/status") as status:
        return next(int(line.split()[1]) for line in status if line.startswith("VmRSS")) / 1024


def stat_seconds(pid: int, *fields: int) -> float:
    """The sum of these times of a process, numbered as in proc_pid_stat(5)."""
    with open(f"/proc/{pid}/stat") as stat:
        from_third = stat.read().rsplit(")", 1)[1].split()
    return sum(int(from_third[field - 3]) for field in fields) / os.sysconf("SC_CLK_TCK")


def busy_seconds(pid: int) -> float:
    """Processor time of a process."""
    return stat_seconds(pid, UTIME, STIME)


def started_at(pid: int) -> float:
    """When a process began, on the clock of time.monotonic."""
    return time.monotonic() - time.clock_gettime(time.CLOCK_BOOTTIME) + stat_seconds(pid, STARTTIME)


def commands(pod: dict) -> collections.Counter[str]:
    """How often each command ran on a pod's server, without those of replication."""
    counts = collections.Counter[str]()
    stats = Connection(pod["status"]["podIP"]).call("INFO", "commandstats").decode()
    for line in filter(None, stats.split("\r\n")[1:]):
        name, fields = line.removeprefix("cmdstat_").split(":")
        if name.split("|")[0] not in ("replconf", "psync", "ping"):
            counts[name] += int(fields.split(",")[0].removeprefix("calls="))
    return counts


def apply_samples():
    """The sample cluster, with the image and the config, both of the cluster's scope, that others can use, too."""
    kubectl("apply", "-f", os.path.join(REPOSITORY, "deploy/samples/cluster-3x1.yaml"))
    # The benchmarks use commands that an application may not.
    for name in "valkeyconfig/small", "valkeycluster/sample":
        kubectl("patch", "-n", "default", name, "--type=merge", "-p", '{"spec": {"authentication": "None"}}')
    kubectl("wait", "-n", "default", "secret/sample-app", "--for=delete", "--timeout=180s")


def enter_network():
    """Lets this process reach pods, and resolve the names that servers redirect it to."""
    subprocess.run(DEV + ["run", "true"], check=True)  # It writes the two files.
    os.setns(os.open(os.environ["VALKEY_OPERATOR_IT_NETWORK"], os.O_RDONLY), os.CLONE_NEWNET)
    os.unshare(os.CLONE_NEWNS)
    subprocess.run(["mount", "--make-rslave", "/"], check=True)
    for name in ("resolv.conf", "nsswitch.conf"):
        subprocess.run(["mount", "--bind", f"{os.environ['VALKEY_OPERATOR_IT_STATE_DIR']}/{name}", f"/etc/{name}"], check=True)


class Connection:
    """One connection to one server; an error of the server comes back as an exception's value."""

    def __init__(self, ip, timeout=1, tls=None):
        self.socket = socket.create_connection((ip, 6379), timeout=timeout)
        if tls:
            self.socket = tls.wrap_socket(self.socket)
        self.reader = self.socket.makefile("rb")

    def send(self, *commands):
        packed = b""
        for command in commands:
            packed += b"*%d\r\n" % len(command)
            for word in command:
                word = word if isinstance(word, bytes) else str(word).encode()
                packed += b"$%d\r\n%s\r\n" % (len(word), word)
        self.socket.sendall(packed)
        return [self.read() for _ in commands]

    def call(self, *command):
        answer = self.send(command)[0]
        if isinstance(answer, Exception):
            raise answer
        return answer

    def read(self):
        line = self.reader.readline()
        if not line.endswith(b"\r\n"):
            raise OSError("the connection ended")
        kind, rest = line[:1], line[1:-2]
        if kind == b"-":
            return ValueError(rest.decode())
        if kind == b"$":
            return None if rest == b"-1" else self.reader.read(int(rest) + 2)[:-2]
        if kind == b"*":
            return [self.read() for _ in range(int(rest))]
        return rest
