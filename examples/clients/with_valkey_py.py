import os
import socket
from pathlib import Path

import valkey

env = os.environ


class Login(valkey.CredentialProvider):
    def get_credentials(self) -> tuple[str, str]:
        return Path(env["VALKEY_LOGIN"], "username").read_text(), Path(env["VALKEY_LOGIN"], "password").read_text()


def connect(sharded: bool = env["VALKEY_MODE"] == "Cluster") -> valkey.Valkey | valkey.ValkeyCluster:
    options: dict = {
        "host": env["VALKEY_HOST"], "port": int(env["VALKEY_PORT"]), "credential_provider": Login(),
        "socket_connect_timeout": 1, "socket_timeout": 2, "socket_keepalive": True,
        "socket_keepalive_options": {socket.TCP_KEEPIDLE: 2, socket.TCP_KEEPINTVL: 1, socket.TCP_USER_TIMEOUT: 5000},
    }
    if env["VALKEY_TLS"] == "true":
        options.update(ssl=True, ssl_ca_certs=env["VALKEY_CA"], ssl_check_hostname=True)
    if sharded:
        # The client keeps the Service's name, which it needs with `addresses: Pod`.
        # It also keeps a list of slots with gaps for ever, if it asks while the shards come back one by one.
        return valkey.ValkeyCluster(dynamic_startup_nodes=False, require_full_coverage=True, **options)
    return valkey.Valkey(**options)
