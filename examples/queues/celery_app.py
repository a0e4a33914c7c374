import functools
import os

import celery
import kombu.transport.redis
import redis
from timeouts import TIMEOUTS

# A restore refuses all commands for a while. Otherwise a worker would exit then.
kombu.transport.redis.Transport.connection_errors += (redis.exceptions.NoPermissionError,)
# A worker's pause between two attempts to connect grows to 30 s, and no setting limits it.
kombu.Connection.ensure_connection = functools.partialmethod(kombu.Connection.ensure_connection, interval_max=2)

env = os.environ
tls = f"&ssl_cert_reqs=required&ssl_ca_certs={env['VALKEY_CA']}" if env["VALKEY_TLS"] == "true" else ""
app = celery.Celery(broker=f"{env['VALKEY_URL']}?credential_provider=with_redis_py.Login{tls}")
app.conf.update(broker_transport_options=TIMEOUTS, broker_connection_max_retries=None)
