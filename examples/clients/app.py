import os

import valkey

env = os.environ
options = {"username": env.get("VALKEY_USER"), "password": env.get("VALKEY_PASSWORD")}
if env["VALKEY_TLS"] == "true":
    options.update(ssl=True, ssl_ca_certs=env["VALKEY_CA"], ssl_check_hostname=True)

connect = valkey.ValkeyCluster if env["VALKEY_MODE"] == "Cluster" else valkey.Valkey
client = connect(host=env["VALKEY_HOST"], port=int(env["VALKEY_PORT"]), decode_responses=True, **options)

client.set("app:python", "hello from Python")
print(client.get("app:python"))
