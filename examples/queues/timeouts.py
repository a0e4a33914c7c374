import functools
import socket

from redis import ConnectionError, connection
from redis.backoff import ConstantBackoff
from redis.retry import Retry


class NoReplicas(ConnectionError):
    """A primary with a volume refuses writes for a moment when its replica crashes. A worker exits on a ResponseError."""


connection.BaseParser.EXCEPTION_CLASSES["NOREPLICAS"] = NoReplicas
# Celery has no setting for the retries of its connections.
connection.AbstractConnection.__init__ = functools.partialmethod(
    connection.AbstractConnection.__init__, retry=Retry(ConstantBackoff(0.1), 30, (NoReplicas,)))

# Linux ends a connection after 5 s without a packet. A worker may still wait for a job for as long as it likes.
TIMEOUTS = {
    "socket_connect_timeout": 1,
    "socket_keepalive": True,
    "socket_keepalive_options": {socket.TCP_KEEPIDLE: 2, socket.TCP_KEEPINTVL: 1, socket.TCP_USER_TIMEOUT: 5000},
}
