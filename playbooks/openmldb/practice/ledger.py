"""`setup` creates the tables. `write` prints the acknowledged keys. `read` prints the keys that every live replica has.

They use the servers' HTTP interface, so they need no SDK. A row goes to the next partition in turn, not to that of its key's hash.
"""
import base64
import fcntl
import itertools
import json
import struct
import sys
import time
from http.client import HTTPConnection, HTTPException
from os import environ
from pathlib import Path

SHARED = Path(environ["SHARED"])
TABLES = {"in_memory": ("kMemory", int(environ["PARTITIONS"])), "on_disk": ("kHDD", 2)}


class Failure(Exception):
    """A server doesn't respond, or refuses."""


def call(endpoint, method, **request):
    connection = HTTPConnection(endpoint, timeout=10)
    try:
        connection.request("POST", method, json.dumps(request), {"Authorization": "practice", "Content-Type": "application/json"})
        reply = json.load(connection.getresponse())
    except (OSError, HTTPException, ValueError) as error:
        raise Failure(f"{endpoint}{method}: {error}") from error
    finally:
        connection.close()
    if reply.get("code") != 0:
        raise Failure(f"{endpoint}{method}: {reply}")
    return reply


def nameserver(method, **request):
    failures = []
    for file in sorted(SHARED.glob("nameserver-*.address")):
        try:
            return call(file.read_text().strip(), f"/NameServer/{method}", **request)
        except Failure as failure:
            failures.append(str(failure))
    raise Failure("; ".join(failures))


def partitions():
    """Returns each partition's ID and its live replicas."""
    return [
        ({"tid": table["tid"], "pid": partition["pid"]}, [one for one in partition["partition_meta"] if one.get("is_alive", True)])
        for table in nameserver("ShowTable", db="ledger")["table_info"] for partition in table["table_partition"]]


def setup():
    nameserver("CreateDatabase", db="ledger")
    for name, (storage, count) in TABLES.items():
        nameserver("CreateTable", table_info={
            "db": "ledger", "name": name, "storage_mode": storage, "partition_num": count, "replica_num": 3,
            "column_desc": [{"name": "id", "data_type": "kBigInt"}, {"name": "ts", "data_type": "kBigInt"}],
            "column_key": [{"index_name": "id", "col_name": ["id"], "ts_name": "ts", "ttl": {"ttl_type": "kAbsoluteTime"}}]})


def put(partition, replicas, key):
    leaders = [one["endpoint"] for one in replicas if one["is_leader"]]
    if not leaders:
        raise Failure(f"{partition} has no leader")
    # A row has its format, schema version, size, a bitmap of nulls, and the columns.
    row = struct.pack("<BBIBqq", 1, 1, 23, 0, key, 1)
    call(leaders[0], "/TabletServer/Put", **partition, time=1, value=base64.b64encode(row).decode(), dimensions=[{"key": str(key), "idx": 0}])


def write():
    """Stays with a partition until it accepts a row, so that the gap between writes shows how long it was unavailable."""
    known, refreshed, turn = partitions(), time.monotonic(), 0
    with open(SHARED / "writing", "w") as lock:
        for key in itertools.count():
            time.sleep(0.05)
            if time.monotonic() - refreshed > 0.5:
                refreshed = time.monotonic()
                try:
                    known = partitions()
                except Failure:
                    # Like an SDK, it keeps writing to the leaders that it knows.
                    pass
            fcntl.flock(lock, fcntl.LOCK_EX)
            try:
                put(*known[turn % len(known)], key)
                print(key, flush=True)
                turn += 1
            except Failure as failure:
                print(failure, file=sys.stderr)
            finally:
                fcntl.flock(lock, fcntl.LOCK_UN)


def keys(endpoint, partition):
    reply = call(endpoint, "/TabletServer/Traverse", **partition, limit=10_000_000)
    rows = base64.b64decode(reply.get("pairs", ""))
    position = 0
    while position < len(rows):
        # The size of the rest, the size of the key, a timestamp, the key and the row.
        size, key_size = struct.unpack_from("<II", rows, position)
        yield rows[position + 16:position + 16 + key_size].decode()
        position += 8 + size


def read():
    for partition, replicas in partitions():
        copies = []
        for replica in replicas:
            try:
                copies.append(set(keys(replica["endpoint"], partition)))
            except Failure as failure:
                if not isinstance(failure.__cause__, ConnectionRefusedError):
                    raise
        if not copies:
            raise Failure(f"{partition} has no live replica")
        print(*set.intersection(*copies), sep="\n")


try:
    {"setup": setup, "write": write, "read": read}[sys.argv[1]]()
except Failure as cause:
    sys.exit(str(cause))
