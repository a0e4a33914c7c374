"""Thousands of valkey-servers as models in one thread, for ./dev bench fleet. They speak RESP on addresses of their own.

INFO and CONFIG GET are those of real servers. The models hold no data, take every password, and need no time for gossip or a sync.
"""
import collections
import contextlib
import re
import secrets
import select
import socket
import struct
import subprocess
import threading
import time
from dataclasses import dataclass, field

NETWORK = "10.200.0.0/16"
CLIENT_PORT, BUS_PORT = 6379, 16379
NODE_TIMEOUT_SECONDS = 5
REPLICATION_TIMEOUT_SECONDS = 60
OK = b"+OK\r\n"


def bulk(text: str) -> bytes:
    data = text.encode()
    return b"$%d\r\n%s\r\n" % (len(data), data)


def array(items: list[bytes]) -> bytes:
    return b"*%d\r\n%s" % (len(items), b"".join(items))


@dataclass
class Pattern:
    """What real servers have answered: the sections of INFO of a primary and of a replica, and all directives."""
    primary: dict[str, str]
    replica: dict[str, str]
    config: dict[str, str]
    cluster_info: str


@dataclass(eq=False)
class Server:
    ip: str
    users: dict[str, str]
    config: dict[str, str]
    id: str = field(default_factory=lambda: secrets.token_hex(20))
    epoch: int = 0
    slots: list[tuple[int, int]] = field(default_factory=list)
    primary: Server | None = None
    died_at: float | None = None
    died_silently: bool = False
    promoted_at: float | None = None
    asked_at: float = 0
    stream: str = field(default_factory=lambda: secrets.token_hex(20))
    replicas: set[Server] = field(default_factory=set)
    bus: Bus = field(init=False)

    def __post_init__(self) -> None:
        self.bus = Bus([self])

    def failed(self) -> bool:
        return self.died_at is not None and time.monotonic() > self.died_at + NODE_TIMEOUT_SECONDS

    def address(self) -> str:
        return f"{self.ip}:{CLIENT_PORT}@{BUS_PORT},{self.config.get('cluster-announce-hostname', '')}"

    def line(self) -> str:
        flags = ("slave" if self.primary else "master") + (",fail" if self.failed() else "")
        return " ".join([
            self.id, self.address(), flags, self.primary.id if self.primary else "-",
            "0", str(int(time.time() * 1000)), str((self.primary or self).epoch),
            "connected" if self.died_at is None else "disconnected", *(f"{first}-{last}" for first, last in self.slots)]) + "\n"

    def replicate(self, primary: Server | None) -> None:
        """REPLICAOF, for a standalone server."""
        if self.primary:
            self.primary.replicas.discard(self)
        if primary:
            primary.replicas.add(self)
        self.primary, self.stream = primary, primary.stream if primary else secrets.token_hex(20)

    def link(self) -> tuple[str, int]:
        """The state of a replica's link, and the seconds since its last message. A silent death leaves the link up."""
        if not self.primary or not self.primary.died_at:
            return "up", 0
        since = int(time.monotonic() - self.primary.died_at)
        if self.primary.died_silently and since < REPLICATION_TIMEOUT_SECONDS:
            return "up", since
        return f"down\r\nmaster_link_down_since_seconds:{since}", -1

    def take_over(self) -> None:
        old = self.primary
        if old:
            self.slots, old.slots, self.primary = old.slots, [], None
            self.epoch = self.bus.epoch() + 1
            self.promoted_at = time.monotonic()
            for other in self.bus.servers:
                if other.primary is old or (other is old and old.died_at is None):
                    other.primary = self
            self.bus.changed()


@dataclass(eq=False)
class Bus:
    """Servers that have met. They all believe the same at once."""
    servers: list[Server]
    text: str = ""
    info: bytes = b""

    def changed(self) -> None:
        self.text, self.info = "", b""

    def epoch(self) -> int:
        return max(server.epoch for server in self.servers)

    def nodes(self, asked: Server) -> str:
        self.text = self.text or "".join(server.line() for server in self.servers)
        own = f"{asked.id} {asked.address()} "
        return self.text.replace(own, own + "myself,")

    def elect(self) -> None:
        """Valkey's own election, for primaries that nobody else has replaced."""
        owners = [server for server in self.servers if server.slots]
        if 2 * sum(owner.died_at is None for owner in owners) > len(owners):
            for server in self.servers:
                if server.died_at is None and server.primary and server.primary.failed() and server.primary.slots:
                    server.take_over()
        self.changed()


@dataclass
class Client:
    socket: socket.socket
    server: Server
    bus: bool
    received: bytes = b""
    opened_at: float = field(default_factory=time.monotonic)
    has_asked: bool = False
    queued: list[list[str]] | None = None


def parse(data: bytes) -> tuple[list[list[str]], bytes]:
    """The whole commands at the start of some bytes, and the rest. No word of the operator has a line break."""
    lines, commands, at = data.split(b"\r\n"), [], 0
    while at < len(lines) - 1:
        count = int(lines[at][1:]) if lines[at].startswith(b"*") else 0
        if at + 2 * count >= len(lines) - 1:
            break
        commands.append([word.decode() for word in (lines[at + 2:at + 2 * count + 1:2] if count else lines[at].split())])
        at += 2 * count + 1
    return commands, b"\r\n".join(lines[at:])


def waited(connection: socket.socket) -> float:
    """Seconds since the last bytes have arrived, which the kernel calls tcpi_last_data_recv."""
    return int(struct.unpack("52xI", connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 56))[0]) / 1000


def nft(script: str) -> None:
    subprocess.run(["nft", "-f", "-"], input=script, text=True, check=True)


class Servers:
    """All models. Call it inside the instance's network, and close it at the end."""

    def __init__(self, pattern: Pattern) -> None:
        self.pattern = pattern
        self.by_ip: dict[str, Server] = {}
        self.commands: collections.Counter[str] = collections.Counter()
        self.lock = threading.RLock()
        self.clients: dict[int, Client] = {}
        self.mourning: set[Bus] = set()
        self.infos: dict[tuple[str, ...], str] = {}
        self.longest_wait = 0.0
        self.poll = select.epoll()
        self.doors = {}
        for port in CLIENT_PORT, BUS_PORT:
            door = socket.create_server(("", port), backlog=4096)
            door.setblocking(False)
            self.doors[door.fileno()] = door
            self.poll.register(door, select.EPOLLIN)
        subprocess.run(["ip", "route", "replace", "local", NETWORK, "dev", "lo"], check=True)
        nft("""table ip models {
            set ended { type ipv4_addr; }
            set away { type ipv4_addr; }
            chain input {
                type filter hook input priority 0;
                ip daddr @away drop
                ip daddr @ended tcp flags syn reject with tcp reset
            }
        }""")
        threading.Thread(target=self.run, daemon=True).start()

    def close(self) -> None:
        nft("delete table ip models")
        subprocess.run(["ip", "route", "del", "local", NETWORK, "dev", "lo"], check=True)

    def start(self, acl_file: str, replication_file: str) -> Server:
        """Starts a server with the files of its cluster's Secret."""
        with self.lock:
            number = len(self.by_ip) + 1
            users = {line.split()[1]: line for line in acl_file.splitlines() if line.startswith("user ")}
            config = dict(line.replace('"', "").split(" ", 1) for line in replication_file.splitlines() if line)
            server = Server(f"10.200.{number // 250}.{number % 250 + 1}", users, config)
            self.by_ip[server.ip] = server
            return server

    @staticmethod
    def silence(ip: str) -> None:
        """Drops all packets to an address that is no server's."""
        nft(f"add element ip models away {{ {ip} }}")

    def end(self, servers: list[Server], silently: bool = False) -> float:
        """Ends servers as kill -9 does or, silently, as the death of their Kubernetes node does. Returns when."""
        addresses = ", ".join(server.ip for server in servers)
        nft(f"add element ip models {'away' if silently else 'ended'} {{ {addresses} }}")
        with self.lock:
            # With thousands of connections, this search takes as long as a failover.
            # A silent server leaves its connections open. The firewall drops what is sent to it.
            ended = [] if silently else [client for client in self.clients.values() if client.server in servers]
            now = time.monotonic()
            for server in servers:
                server.died_at = server.died_at or now
                server.died_silently = silently
                server.bus.changed()
                self.mourning.add(server.bus)
            for client in ended:
                # Unread bytes would turn the end into a reset. A real server reads them at once, while the models wait for one thread.
                with contextlib.suppress(OSError):
                    client.socket.recv(1 << 16, socket.MSG_DONTWAIT)
                self.drop(client)
            return now

    def held(self) -> dict[Server, float]:
        """Since when the operator holds a connection to each server: one that is silent, or has done nothing but log in."""
        with self.lock:
            return {client.server: client.opened_at for client in self.clients.values() if not client.bus and not client.has_asked}

    def drop(self, client: Client) -> None:
        del self.clients[client.socket.fileno()]
        client.socket.close()

    def run(self) -> None:
        next_election = 0.0
        while True:
            for descriptor, _ in self.poll.poll(0.5):
                with self.lock:
                    if descriptor in self.doors:
                        self.accept_all(self.doors[descriptor])
                    elif descriptor in self.clients:
                        self.serve(self.clients[descriptor])
            if time.monotonic() > next_election:
                next_election = time.monotonic() + 1
                with self.lock:
                    for bus in self.mourning:
                        bus.elect()
                    self.mourning = {bus for bus in self.mourning if any(server.died_at for server in bus.servers)}

    def accept_all(self, door: socket.socket) -> None:
        """All models share this queue. With one connection a turn, the last one would wait longer than the operator does."""
        with contextlib.suppress(BlockingIOError):
            while True:
                self.accept(door)

    def accept(self, door: socket.socket) -> None:
        connection, _ = door.accept()
        ip, port = connection.getsockname()
        server = self.by_ip.get(ip)
        if server is None or server.died_at:
            connection.close()
            return
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.clients[connection.fileno()] = Client(connection, server, port == BUS_PORT)
        self.poll.register(connection, select.EPOLLIN)

    def serve(self, client: Client) -> None:
        try:
            data = client.socket.recv(1 << 16, socket.MSG_DONTWAIT)
            if not data:
                self.drop(client)
            elif client.bus:
                client.socket.sendall(b"RCmb".ljust(40, b"\0") + client.server.id.encode())
            else:
                self.longest_wait = max(self.longest_wait, waited(client.socket))
                commands, client.received = parse(client.received + data)
                client.has_asked |= any(command[0] not in ("AUTH", "CLIENT", "PING") for command in commands)
                client.socket.sendall(b"".join(self.transact(client, command) for command in commands))
        except BlockingIOError:
            pass
        except OSError:
            self.drop(client)

    def transact(self, client: Client, command: list[str]) -> bytes:
        if command == ["MULTI"]:
            client.queued = []
            return OK
        if client.queued is None:
            return self.answer(client.server, command)
        if command != ["EXEC"]:
            client.queued.append(command)
            return b"+QUEUED\r\n"
        commands, client.queued = client.queued, None
        return array([self.answer(client.server, queued) for queued in commands])

    def answer(self, server: Server, command: list[str]) -> bytes:
        name = command[0].lower()
        grouped = name in ("acl", "client", "cluster", "config", "function")
        name, words = (f"{name}|{command[1].lower()}", command[2:]) if grouped else (name, command[1:])
        self.commands[name] += 1
        if name.startswith("cluster|"):
            return self.cluster(server, name.removeprefix("cluster|"), words)
        match name:
            case "info":
                return bulk(self.info(server, words))
            case "config|get":
                values = ((word, server.config.get(word, self.pattern.config.get(word))) for word in words)
                return array([bulk(part) for word, value in values if value is not None for part in (word, value)])
            case "config|set":
                server.config.update(zip(words[::2], words[1::2], strict=True))
                server.bus.changed()
            case "acl|list":
                return array([bulk(line) for line in server.users.values()])
            case "acl|setuser":
                server.users[words[0]] = " ".join(["user", words[0], *words[2:]])
            case "acl|deluser":
                server.users.pop(words[0], None)
            case "replicaof":
                server.replicate(self.by_ip.get(words[0]))
            case "ping":
                return b"+PONG\r\n"
            case "function|list":
                return array([])
            case "auth" | "client|kill" | "client|no-evict" | "client|setinfo":
                pass
            case _:
                return f"-ERR the model has no command {name}\r\n".encode()
        return OK

    def cluster(self, server: Server, name: str, words: list[str]) -> bytes:
        bus = server.bus
        match name:
            case "myid":
                return bulk(server.id)
            case "nodes":
                server.asked_at = time.monotonic()
                return bulk(bus.nodes(server))
            case "info":
                bus.info = bus.info or bulk(self.cluster_info(bus))
                return bus.info
            case "getslotmigrations" | "slot-stats":
                return array([])
            case "links":
                return array([array([bulk(word) for word in ("direction", "from", "node", other.id)])
                              for other in bus.servers if other is not server and other.died_at is None])
            case "meet":
                other = self.by_ip[words[0]].bus
                if other is not bus:
                    bus.servers += other.servers
                    for member in other.servers:
                        member.bus = bus
            case "addslotsrange":
                server.slots += zip(map(int, words[::2]), map(int, words[1::2]), strict=True)
            case "set-config-epoch":
                server.epoch = int(words[0])
            case "bumpepoch":
                server.epoch = bus.epoch() + 1
            case "replicate":
                server.primary = next(other for other in bus.servers if other.id == words[0])
            case "failover":
                server.take_over()
            case "forget":
                bus.servers = [other for other in bus.servers if other.id != words[0]]
            case _:
                return f"-ERR the model has no command cluster|{name}\r\n".encode()
        bus.changed()
        return OK

    def cluster_info(self, bus: Bus) -> str:
        served = sum(last - first + 1 for server in bus.servers if not server.failed() for first, last in server.slots)
        return replaced(self.pattern.cluster_info, cluster_state="ok" if served == 16384 else "fail", cluster_current_epoch=bus.epoch())

    def info(self, server: Server, sections: list[str]) -> str:
        key = ("replica" if server.primary else "primary", *sections)
        if key not in self.infos:
            texts = self.pattern.replica if server.primary else self.pattern.primary
            self.infos[key] = replaced(
                "\r\n".join(text for name, text in texts.items() if name in sections), run_id="{id}", server_time_usec="{now}",
                master_host="{primary}", master_link_status="{link}", master_last_io_seconds_ago="{quiet}", master_replid="{stream}",
                master_repl_offset=1000, slave_repl_offset=1000, slave0="{replica}")
        link, quiet = server.link()
        replica = next((other.ip for other in server.replicas if not other.died_at), "0.0.0.0")
        return self.infos[key].format(
            id=server.id, now=time.time_ns() // 1000, primary=(server.primary or server).ip, link=link, quiet=quiet, stream=server.stream,
            replica=f"ip={replica},port={CLIENT_PORT},state=online,offset=1000,lag=0")


def replaced(text: str, **values: object) -> str:
    """A text of INFO with other values in some of its lines."""
    for name, value in values.items():
        text = re.sub(f"(?m)^{name}:[^\r]*", f"{name}:{value}", text)
    return text
