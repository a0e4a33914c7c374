import os
import socket
from pathlib import Path

import redis

env = os.environ


class Login(redis.CredentialProvider):
    def get_credentials(self) -> tuple[str, str]:
        return Path(env["VALKEY_LOGIN"], "username").read_text(), Path(env["VALKEY_LOGIN"], "password").read_text()


def connect(sharded: bool = env["VALKEY_MODE"] == "Cluster") -> redis.Redis | redis.RedisCluster:
    options: dict = {
        "host": env["VALKEY_HOST"], "port": int(env["VALKEY_PORT"]), "credential_provider": Login(),
        "socket_connect_timeout": 1, "socket_timeout": 2, "socket_keepalive": True,
        "socket_keepalive_options": {socket.TCP_KEEPIDLE: 2, socket.TCP_KEEPINTVL: 1, socket.TCP_USER_TIMEOUT: 5000},
    }
    if env["VALKEY_TLS"] == "true":
        options.update(ssl=True, ssl_ca_certs=env["VALKEY_CA"], ssl_check_hostname=True)
    if sharded:
        # The client keeps the Service's name, which it needs with `addresses: Pod`.
        return redis.RedisCluster(dynamic_startup_nodes=False, **options)
    return redis.Redis(**options)
