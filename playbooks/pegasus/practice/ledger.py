"""`write` writes through the admin shell, and prints the acknowledged keys. `read` prints the keys that every running replica has."""
import io
import itertools
import re
import socket
import struct
import subprocess
import sys
import time
from os import environ

SHELL = f"{environ['PRACTICE']}/shell"
HASH_KEYS = 32
COMPLETED = -1
BOOL, I32, I64, STRUCT = 2, 8, 10, 12


def write():
    shell = subprocess.Popen(SHELL, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
    print("use ledger", file=shell.stdin, flush=True)
    replies = (line for line in shell.stderr if line.startswith(("OK", "ERROR")))
    next(replies)
    for key in itertools.count():
        print(f"set h{key % HASH_KEYS} {key} value", file=shell.stdin, flush=True)
        if next(replies).startswith("OK"):
            print(key, flush=True)
        time.sleep(0.05)


def read():
    # A secondary applies a write only when it gets the next one.
    commands = ["use ledger", *(f"set h{number} end value" for number in range(HASH_KEYS)), "app ledger -d"]
    table = subprocess.run(SHELL, input="\n".join(commands) + "\n", capture_output=True, text=True, check=True).stdout
    partitions = re.findall(r"^(\d+) +\d+ +\d+/\d+ (.*)", table, re.MULTILINE)
    if not partitions:
        sys.exit(f"the admin shell lists no partitions:\n{table}")
    table_id = int(re.search(r"^app_id +: (\d+)", table, re.MULTILINE)[1])
    for index, members in partitions:
        copies = []
        for host, port in re.findall(r"([\w.-]+):(\d+)", members):
            try:
                with socket.create_connection((host, int(port)), timeout=30) as replica:
                    copies.append(set(scan(replica.makefile("rwb"), table_id, int(index))))
            except ConnectionRefusedError:
                print(f"{host}:{port} is down", file=sys.stderr)
        if not copies:
            sys.exit(f"no replica of partition {index} is running")
        print(*set.intersection(*copies), sep="\n")


def scan(replica, table_id, index):
    """Yields a replica's sort keys. The admin shell reads only primaries, so this sends the backup requests of the client protocol."""
    name = b"RPC_RRDB_RRDB_GET_SCANNER"
    # The first and the last key, whether they are included, the batch size, and no values.
    request = fields((STRUCT, blob(b"\0\0")), (STRUCT, blob(b"\xff\xff")), (BOOL, b"\1"), (BOOL, b"\0"), (I32, pack("i", 100)), (BOOL, b"\1"))
    while True:
        reply = call(replica, table_id, index, name, request)
        # The reply is a struct with a status, a list of keys and values, and the scan's context. Each field has a header of 3 bytes.
        status, count = unpack(reply, "3x3xi3xxi")
        if status != 0:
            sys.exit(f"the scan of partition {index} failed with status {status}")
        for _ in range(count):
            reply.read(3)
            key = read_blob(reply)
            reply.read(3)
            read_blob(reply)
            reply.read(1)
            # A key is the length of its hash key, the hash key and the sort key.
            yield key[2 + int.from_bytes(key[:2], "big"):].decode()
        context, = unpack(reply, "3xq")
        if context == COMPLETED:
            return
        name, request = b"RPC_RRDB_RRDB_SCAN", fields((I64, pack("q", context)))


def call(replica, table_id, index, name, request):
    meta = fields((I32, pack("i", table_id)), (I32, pack("i", index)), (I32, pack("i", 30_000)), (I64, pack("q", 0)), (BOOL, b"\1"))
    body = pack("I", 0x80010001) + blob(name) + pack("i", 1) + fields((STRUCT, request))
    replica.write(b"THFT" + pack("iii", 1, len(meta), len(body)) + meta + body)
    replica.flush()
    reply = io.BytesIO(replica.read(unpack(replica, "i")[0] - 4))
    error = read_blob(reply).decode()
    if error != "ERR_OK":
        sys.exit(f"a replica of partition {index} replied {error}")
    # The message's version, name and sequence number.
    reply.read(4)
    read_blob(reply)
    reply.read(4)
    return reply


def fields(*values):
    """A struct in Thrift's binary protocol, whose fields are numbered from 1."""
    return b"".join(pack("bh", kind, number) + value for number, (kind, value) in enumerate(values, 1)) + b"\0"


def blob(value):
    return pack("i", len(value)) + value


def read_blob(stream):
    return stream.read(unpack(stream, "i")[0])


def pack(layout, *values):
    return struct.pack(f">{layout}", *values)


def unpack(stream, layout):
    return struct.unpack(f">{layout}", stream.read(struct.calcsize(f">{layout}")))


{"write": write, "read": read}[sys.argv[1]]()
