"""Writes with valkey-py or GLIDE; README.md in this folder has the arguments."""
import asyncio
import os
import pathlib
import sys
import time

LIBRARY, SETTINGS, HOST = sys.argv[1:]
TUNED = SETTINGS == "tuned"
USER, PASSWORD, CA = (os.environ.get(name) for name in ("VALKEY_USER", "VALKEY_PASSWORD", "VALKEY_CA"))


async def valkey_py():
    import valkey

    options = {"socket_timeout": 0.25, "socket_connect_timeout": 0.25} if TUNED else {}
    if CA:
        options.update(ssl=True, ssl_ca_certs=CA, ssl_check_hostname=True)
    client = valkey.ValkeyCluster(HOST, 6379, username=USER, password=PASSWORD, **options)

    async def write(key, value):
        client.set(key, value)

    return write


async def glide():
    import glide

    glide.Logger.init(glide.LogLevel.OFF)
    client = await glide.GlideClusterClient.create(glide.GlideClusterClientConfiguration(
        [glide.NodeAddress(HOST, 6379)],
        use_tls=bool(CA),
        credentials=glide.ServerCredentials(PASSWORD, USER) if USER else None,
        request_timeout=100 if TUNED else None,
        periodic_checks=glide.PeriodicChecksManualInterval(1) if TUNED else glide.PeriodicChecksStatus.ENABLED_DEFAULT_CONFIGS,
        advanced_config=glide.AdvancedGlideClusterClientConfiguration(
            connection_timeout=250 if TUNED else None,
            tls_config=glide.TlsAdvancedConfiguration(root_pem_cacerts=pathlib.Path(CA).read_bytes()) if CA else None)))
    return client.set


async def main():
    write = await {"valkey-py": valkey_py, "glide": glide}[LIBRARY]()
    end = time.monotonic() + 120
    while time.monotonic() < end:
        try:
            await write("app:{b}", "x")
            print("ok", flush=True)
        except Exception as error:  # Each library has its own kinds.
            print("error", repr(error), flush=True)
        await asyncio.sleep(0.01)


asyncio.run(main())
