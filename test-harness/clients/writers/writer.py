"""Writes with valkey-py or GLIDE; README.md in this folder has the arguments."""
import asyncio
import os
import pathlib
import sys

LIBRARY, SETTINGS, HOST, PORT, KEY = sys.argv[1:]
WRITES = 100_000
TUNED = SETTINGS == "tuned"
USER, PASSWORD, CA = (os.environ.get(name) for name in ("VALKEY_USER", "VALKEY_PASSWORD", "VALKEY_CA"))


async def valkey_py():
    import valkey

    options = {"socket_timeout": 0.25, "socket_connect_timeout": 0.25} if TUNED else {}
    if CA:
        options.update(ssl=True, ssl_ca_certs=CA, ssl_check_hostname=True)
    client = valkey.ValkeyCluster(HOST, int(PORT), username=USER, password=PASSWORD, **options)

    async def write(key, value):
        client.set(key, value)

    return write


async def glide():
    import glide

    glide.Logger.init(glide.LogLevel.OFF)
    client = await glide.GlideClusterClient.create(glide.GlideClusterClientConfiguration(
        [glide.NodeAddress(HOST, int(PORT))],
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
    for number in range(WRITES):
        key = KEY.replace("#", str(number))
        try:
            await write(key, "x")
            print("ok", key, flush=True)
        except Exception as error:  # noqa: BLE001 Each library has its own kinds.
            print("error", repr(error), flush=True)
        await asyncio.sleep(0.01)


asyncio.run(main())
