"""Servers and a MinIO with HTTPS as processes on loopback, for the benchmarks of the mover."""
import contextlib
import json
import os
import pathlib
import random
import subprocess
import sys
import time
from collections.abc import Callable

PORT = 20_000 + 20 * random.randrange(400)
ENDPOINT = f"https://127.0.0.1:{PORT + 19}"
SECRET = "the-bench-secret"
ENVIRONMENT = {"AWS_EC2_METADATA_DISABLED": "true", "MALLOC_ARENA_MAX": "1"}
# The mover's default limit beside servers of 512Mi or more.
MOVER_MEMORY = "1280m"


def tool(name: str) -> list[str]:
    root = os.environ["VALKEY_9_1_ROOT"]
    libraries = f"{root}/usr/lib/x86_64-linux-gnu"
    return [f"{libraries}/ld-linux-x86-64.so.2", "--library-path", libraries, "--argv0", name, f"{root}/usr/bin/{name}"]


def cli(port: int, *words: object) -> str:
    return subprocess.run([*tool("valkey-cli"), "-e", "-p", str(port), *map(str, words)], check=True, capture_output=True, text=True).stdout


def info(port: int, field: str) -> str:
    return cli(port, "INFO").split(f"\n{field}:")[1].split()[0]


def await_true(holds: Callable[[], object]) -> None:
    deadline = time.monotonic() + 600
    while time.monotonic() < deadline:
        with contextlib.suppress(subprocess.CalledProcessError):
            if holds():
                return
        time.sleep(0.05)
    sys.exit("a server is not ready after 10 minutes")


def start(stack: contextlib.ExitStack, command: list[str], work: pathlib.Path, **variables: str) -> None:
    process = subprocess.Popen(command, cwd=work, env={"HOME": str(work), **variables}, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    stack.callback(process.wait)
    stack.callback(process.kill)


def start_server(stack: contextlib.ExitStack, work: pathlib.Path, port: int, *options: str) -> None:
    """It has the operator's defaults for snapshots."""
    start(stack, [*tool("valkey-server"), "--bind", "127.0.0.1", "--port", str(port), "--save", "", "--rdbcompression", "no",
                  "--repl-diskless-sync-delay", "0", *options], work)


def rclone(work: pathlib.Path) -> list[str]:
    return [os.environ["VALKEY_OPERATOR_IT_RCLONE"], "--config", f"{work}/rclone.conf", "--ca-cert", f"{work}/public.crt"]


def start_store(stack: contextlib.ExitStack, work: pathlib.Path) -> None:
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=store",
                    "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "private.key", "-out", "public.crt"],
                   cwd=work, check=True, capture_output=True)
    for name in "password", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY":
        (work / name).write_text(SECRET)
    (work / "rclone.conf").write_text(
        f"[store]\ntype = s3\nprovider = Minio\nendpoint = {ENDPOINT}\naccess_key_id = {SECRET}\nsecret_access_key = {SECRET}\n")
    start(stack, [os.environ["VALKEY_OPERATOR_IT_MINIO"], "server", "data", "--address", ENDPOINT.removeprefix("https://"),
                  "--certs-dir", str(work)], work, MINIO_ROOT_USER=SECRET, MINIO_ROOT_PASSWORD=SECRET, MINIO_UPDATE="off", MINIO_BROWSER="off")
    await_true(lambda: subprocess.run([*rclone(work), "mkdir", "store:bench"], check=True, capture_output=True))


def node(port: int, sharded: bool = False) -> dict:
    return {"pod": f"bench-{port}", "ip": "127.0.0.1", "port": port, "id": cli(port, "CLUSTER", "MYID").strip() if sharded else info(port, "run_id")}


def task(work: pathlib.Path, action: str, shards: list[dict], prefix: str = "", **fields: object) -> str:
    """Writes a task for the mover, and returns its file."""
    file = work / f"{action}.json"
    file.write_text(json.dumps({
        "action": action, **fields,
        "store": {"s3": {"bucket": "bench", "prefix": prefix, "endpoint": ENDPOINT, "credentialsDir": str(work), "caFile": f"{work}/public.crt"}},
        "cluster": {"namespace": "bench", "name": "bench", "mode": "Cluster" if len(shards) > 1 else "Standalone", "username": "default",
                    "passwordFile": f"{work}/password", "shards": [{"index": index, **shard} for index, shard in enumerate(shards)]}}))
    return str(file)
