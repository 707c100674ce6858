"""Loads a ruleset, writes packets to a TUN device, and prints the ruleset's sets. Run it in a new network namespace.

A packet's position in the input is its IPv4 identification or its IPv6 flow label. The packets are dropped at ingress,
before the kernel checks a checksum.
"""

import fcntl
import ipaddress
import json
import os
import struct
import subprocess
import sys

TUNSETIFF = 0x400454CA
IFF_TUN_WITHOUT_HEADER = 0x1001
FIN, SYN, RST, PSH, ACK = 1, 2, 4, 8, 16
ESTABLISHED = (ACK, RST, SYN | ACK, PSH | ACK, FIN | ACK, RST | ACK)


def payload(number: int, packet: dict) -> bytes:
    ports = (packet.get("sourcePort", 0), packet.get("destinationPort", 0))
    match packet["protocol"]:
        case 6:
            flags = ESTABLISHED[number % len(ESTABLISHED)] if packet.get("established") else SYN
            return struct.pack("!HH8xBB6x", *ports, 5 << 4, flags)
        case 17:
            return struct.pack("!HHH2x", *ports, 8)
        case _:
            return struct.pack("!BB6x", packet.get("icmpType", 0), packet.get("icmpCode", 0))


def datagram(number: int, packet: dict) -> bytes:
    source = ipaddress.ip_address(packet["source"])
    addresses = source.packed + ipaddress.ip_address(packet["destination"]).packed
    body = payload(number, packet)
    if source.version == 4:
        header = struct.pack("!BxHH2xBB2x", 0x45, 20 + len(body), number, 64, packet["protocol"])
    else:
        header = struct.pack("!IHBB", 6 << 28 | number, len(body), packet["protocol"], 64)
    return header + addresses + body


job = json.load(sys.stdin)
device = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"probe", IFF_TUN_WITHOUT_HEADER))
subprocess.run(["ip", "link", "set", "probe", "up"], check=True)
subprocess.run(["nft", "-f", "-"], input=job["ruleset"], text=True, check=True)
for number, packet in enumerate(job["packets"]):
    os.write(device, datagram(number, packet))
subprocess.run(["nft", "--json", "list", "sets"], check=True)
