import os

import redis
from redis.backoff import ConstantBackoff
from redis.retry import Retry
from timeouts import TIMEOUTS
from with_redis_py import Login

env = os.environ
# A worker exits when its retries run out. A restore refuses all commands for a while.
connection = redis.Redis(
    env["VALKEY_HOST"], int(env["VALKEY_PORT"]), credential_provider=Login(), retry=Retry(ConstantBackoff(1), 600),
    retry_on_error=[redis.exceptions.NoPermissionError], ssl=env["VALKEY_TLS"] == "true", ssl_ca_certs=env["VALKEY_CA"], **TIMEOUTS)
