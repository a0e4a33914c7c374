import socket

# Linux ends a connection after 5 s without a packet. A worker may still wait for a job for as long as it likes.
TIMEOUTS = {
    "socket_connect_timeout": 1,
    "socket_keepalive": True,
    "socket_keepalive_options": {socket.TCP_KEEPIDLE: 2, socket.TCP_KEEPINTVL: 1, socket.TCP_USER_TIMEOUT: 5000},
}
