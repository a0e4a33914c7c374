import os
from pathlib import Path

import glide

env = os.environ


def read_files() -> list[bytes]:
    ca = Path(env["VALKEY_CA"]).read_bytes() if env["VALKEY_TLS"] == "true" else b""
    return [Path(env["VALKEY_LOGIN"], "username").read_bytes(), Path(env["VALKEY_LOGIN"], "password").read_bytes(), ca]


class Valkey:
    """GLIDE keeps its first password and CA. So use `client`, and call `connect` at the start and after each error."""

    client: glide.TGlideClient
    files: list[bytes] | None = None

    async def connect(self) -> None:
        username, password, ca = files = read_files()
        if files == self.files:
            return
        options: dict = {
            "addresses": [glide.NodeAddress(env["VALKEY_HOST"], int(env["VALKEY_PORT"]))], "use_tls": bool(ca), "request_timeout": 2000,
            "credentials": glide.ServerCredentials(password.decode(), username.decode()),
            "reconnect_strategy": glide.BackoffStrategy(num_of_retries=3, factor=100, exponent_base=2),
        }
        advanced: dict = {"connection_timeout": 1000, "tls_config": glide.TlsAdvancedConfiguration(root_pem_cacerts=ca) if ca else None}
        old = self.client if self.files else None
        if env["VALKEY_MODE"] == "Cluster":
            self.client = await glide.GlideClusterClient.create(glide.GlideClusterClientConfiguration(
                advanced_config=glide.AdvancedGlideClusterClientConfiguration(refresh_topology_from_initial_nodes=True, **advanced),
                periodic_checks=glide.PeriodicChecksManualInterval(5), **options))
        else:
            self.client = await glide.GlideClient.create(glide.GlideClientConfiguration(
                advanced_config=glide.AdvancedGlideClientConfiguration(**advanced), **options))
        self.files = files
        if old:
            await old.close()
