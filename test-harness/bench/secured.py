"""Users with the shipped roles, and certificates from OpenSSL or cert-manager, for the cluster of load.py."""
import base64
import contextlib
import hashlib
import json
import os
import pathlib
import socket
import ssl
import subprocess
import tempfile

from ground import REPOSITORY, kubectl, until
from load import HOST, NAMESPACE

TLS = {"secretRef": "bench-tls"}


def user(name, password, *roles):
    return {"username": name, "passwordHashes": [hashlib.sha256(password.encode()).hexdigest()],
            "permissions": [{"roleRef": role, "keys": [{"pattern": "app:*"}]} for role in roles]}


def apply_roles():
    kubectl("apply", "-f", f"{REPOSITORY}/deploy/samples/role.yaml")


def issue(names: list[str]) -> dict[str, str]:
    """The keys of a TLS Secret, with a certificate for these DNS names from a new CA."""
    new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 365"
    root = f"-subj /CN=root-{os.urandom(4).hex()} -keyout ca.key -out ca.crt -addext keyUsage=critical,keyCertSign"
    leaf = ("-subj /CN=bench -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE "
            f"-addext extendedKeyUsage=serverAuth,clientAuth -addext subjectAltName=DNS:{',DNS:'.join(names)}")
    with tempfile.TemporaryDirectory() as folder:
        for arguments in (root, leaf):
            subprocess.run(f"{new} {arguments}".split(), cwd=folder, check=True, capture_output=True)
        return {file: pathlib.Path(folder, file).read_text() for file in ("ca.crt", "tls.crt", "tls.key")}


@contextlib.contextmanager
def own_certificate(*names):
    """Fills the Secret with a certificate for the cluster and for more DNS names. Gives the path of the CA's certificate."""
    files = issue([HOST, f"*.{HOST}", *names])
    kubectl("-n", NAMESPACE, "create", "secret", "generic", TLS["secretRef"], *(f"--from-literal={key}={text}" for key, text in files.items()))
    with tempfile.NamedTemporaryFile("w") as authority:
        print(files["ca.crt"], file=authority, flush=True)
        yield authority.name


def in_secret(key):
    secret = kubectl("-n", NAMESPACE, "get", "secret", TLS["secretRef"], "--ignore-not-found", "-o", "json")
    return base64.b64decode(json.loads(secret)["data"][key]).decode() if secret else ""


@contextlib.contextmanager
def cert_manager(folder):
    """Runs it with the manifests of the manual. Gives the path of the CA's certificate."""
    kubectl("apply", "--server-side", "-f", f"{folder}/crds.yaml")
    kubectl("wait", "--for=condition=Established", "-f", f"{folder}/crds.yaml")
    example = pathlib.Path(REPOSITORY, "examples/tls/cert-manager.yaml").read_text()
    kubectl("apply", "-f", "-", stdin=example.replace("default", NAMESPACE).replace("secure", "bench"))
    with open(f"{folder}/log", "w") as log, tempfile.NamedTemporaryFile("w") as authority, subprocess.Popen(
            [f"{folder}/controllers"], env={"KUBECONFIG": os.environ["VALKEY_OPERATOR_IT_KUBECONFIG"]}, stderr=log) as process:
        try:
            until(f"cert-manager's Secret (see {log.name})", lambda: in_secret("ca.crt"))
            print(in_secret("ca.crt"), file=authority, flush=True)
            yield authority.name
        finally:
            process.kill()


def renew(cluster):
    """Asks cert-manager as `cmctl renew` does. Returns the seconds from the Secret's change until all nodes show it."""
    old, addresses = in_secret("tls.crt"), cluster.addresses()
    client = ssl.create_default_context(cadata=in_secret("ca.crt"))
    kubectl("-n", NAMESPACE, "patch", "certificate", TLS["secretRef"], "--subresource=status", "--type=json", "-p", json.dumps(
        [{"op": "add", "path": "/status/conditions/-", "value": {"type": "Issuing", "status": "True"}}]))
    until("a new certificate", lambda: in_secret("tls.crt") != old)

    def is_renewed(ip):
        with client.wrap_socket(socket.create_connection((ip, 6379), timeout=5), server_hostname=HOST) as link:
            return link.getpeercert(binary_form=True) != ssl.PEM_cert_to_DER_cert(old)

    return until("all nodes to show it", lambda: all(map(is_renewed, addresses)))
