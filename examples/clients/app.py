import os
import sys
import time

import valkey

env = os.environ
options: dict = {"username": env.get("VALKEY_USER"), "password": env.get("VALKEY_PASSWORD")}
options.update(socket_timeout=2, socket_connect_timeout=1)
if env["VALKEY_TLS"] == "true":
    options.update(ssl=True, ssl_ca_certs=env["VALKEY_CA"], ssl_check_hostname=True)

connect = valkey.ValkeyCluster if env["VALKEY_MODE"] == "Cluster" else valkey.Valkey
client = connect(host=env["VALKEY_HOST"], port=int(env["VALKEY_PORT"]), decode_responses=True, **options)

for _ in range(int(env.get("ROUNDS", "1"))):
    try:
        client.set("app:{hello}:python", "hello from Python")
        print(client.get("app:{hello}:python"), flush=True)
    except (valkey.ValkeyError, valkey.exceptions.ValkeyClusterException) as error:
        print(repr(error), file=sys.stderr)
    time.sleep(0.1)
