"""A bridge and a name server for containers. The network has no way out."""

import itertools
import socket
import struct
import threading
from contextlib import suppress

from hosts import output

GATEWAY = "10.77.0.1"
_TTL_SECONDS = 5
_HEADER_BYTES = 12
_TYPE_A = b"\0\1"
_ANSWER = 0x8580
_NO_SUCH_NAME = 0x8583


class Network:
    """Create it once, in a new network namespace."""

    def __init__(self) -> None:
        self.names: dict[str, str] = {}
        self._numbers = itertools.count(10)
        # Without an address of its own, a bridge changes it with its ports.
        commands = f"""link set lo up
            link add hub address 02:00:00:00:00:01 type bridge
            address add {GATEWAY}/24 dev hub
            link set hub up\n"""
        output("ip", "-batch", "-", text=commands)
        self._socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self._socket.bind((GATEWAY, 53))
        threading.Thread(target=self._serve, daemon=True).start()

    def connect(self, process: int) -> str:
        """Gives the network namespace of a process a new address, and returns it."""
        number = next(self._numbers)
        address = f"10.77.0.{number}"
        outside = f"""link add v{number} type veth peer name eth0 netns {process}
            link set v{number} master hub up\n"""
        inside = f"link set lo up\naddress add {address}/24 dev eth0\nlink set eth0 up\n"
        output("ip", "-batch", "-", text=outside)
        output("nsenter", "-t", str(process), "--net", "ip", "-batch", "-", text=inside)
        return address

    def _serve(self) -> None:
        while True:
            with suppress(OSError):
                query, client = self._socket.recvfrom(1500)
                self._socket.sendto(self._answer(query), client)

    def _answer(self, query: bytes) -> bytes:
        at, labels = _HEADER_BYTES, []
        while length := query[at]:
            labels.append(query[at + 1 : at + 1 + length].decode().lower())
            at += length + 1
        address = self.names.get(".".join(labels))
        record = b""
        if address and query[at + 1 : at + 3] == _TYPE_A:
            record = struct.pack(">HHHIH", 0xC000 | _HEADER_BYTES, 1, 1, _TTL_SECONDS, 4)
            record += socket.inet_aton(address)
        header = struct.pack(">5H", _ANSWER if address else _NO_SUCH_NAME, 1, bool(record), 0, 0)
        return query[:2] + header + query[_HEADER_BYTES : at + 5] + record
