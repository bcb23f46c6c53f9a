"""Simulated name service: maps host names to IP addresses, and addresses to nodes."""

import re
import socket
from typing import Any

from . import problems

Address = tuple[str, int]  # a host and a port

LOOPBACK = "127.0.0.1"
LOCAL_NAMES = ("", "localhost", "0.0.0.0", "::", "::1")  # these resolve to LOOPBACK
IP_ADDRESS = re.compile(r"\d+(\.\d+){3}|.*:.*")  # IPv4 or IPv6, not a name


class Addresses:
    def __init__(self) -> None:
        self.me = 0  # this node's number
        self.given: dict[int, list[Address]] = {}  # each node's configured addresses
        self.ips = dict.fromkeys(LOCAL_NAMES, LOOPBACK)  # IP address by host name
        self.ips["<broadcast>"] = "255.255.255.255"
        self.routes: dict[Address, int] = {}  # node by IP address and port
        self.unknown: dict[str, None] = {}  # names and addresses that matched no node

    def begin(self, me: int, given: dict[int, Any]) -> None:  # given: addresses by node
        self.me = me
        for node, value in given.items():
            self.given[node] = value if isinstance(value, list) else [value]
            for address in self.given[node]:
                self.add(node, address)

    def add(self, node: int, address: Any) -> None:
        if not (isinstance(address, tuple) and list(map(type, address)) == [str, int]):
            problems.mistake(f"address({node}) returned {address!r}. Return a host and a "
                             f'port, such as ("127.0.0.1", {9000 + node}).')
        host, port = address
        if not IP_ADDRESS.fullmatch(host):
            self.ips.setdefault(host, f"10.99.0.{node}")
        other = self.routes.setdefault((self.ip(host), port), node)
        if other != node:
            problems.mistake(f"address() returned {address!r} for the nodes {other} and "
                             f"{node}. Give each node its own host or port.")

    def ip(self, host: str | bytes | None) -> str:
        name = host.decode() if isinstance(host, bytes) else host or ""
        if name in self.ips:
            return self.ips[name]
        if IP_ADDRESS.fullmatch(name):
            return name
        self.unknown[name] = None
        raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")

    def host_of(self, node: int) -> str:
        return self.given[node][0][0] or "localhost" if self.given else "localhost"

    def ip_of(self, node: int) -> str:
        return self.ip(self.host_of(node))

    def node_at(self, address: Address) -> int:
        """Returns the node, or 0. A host that only one node has leads there with any
        port, and the loopback address leads back with a port that no other node has."""
        if address in self.routes:
            return self.routes[address]
        at_host = [node for node in self.given if self.ip_of(node) == address[0]]
        if len(at_host) == 1:
            return at_host[0]
        return self.me if address[0] == LOOPBACK or self.me in at_host else 0


addresses = Addresses()  # this node's view of the cluster
