"""Just enough of the Redis protocol for the scripts in this directory."""
import os
import socket


class Connection:
    def __init__(self, address, port):
        self.socket = socket.create_connection((address, int(port)), timeout=30)
        self.stream = self.socket.makefile("rwb")

    def send(self, command):
        self.stream.write(command.encode() + b"\r\n")
        self.stream.flush()

    def call(self, command):
        self.send(command)
        return self._reply()

    def info(self):
        return dict(line.split(":", 1) for line in self.call("INFO").splitlines() if ":" in line)

    def _reply(self):
        line = self.stream.readline().decode().strip()
        if line.startswith(("+", ":")):
            return line[1:]
        if line.startswith("$"):
            return self.stream.read(int(line[1:]) + 2)[:-2].decode()
        if line.startswith("*"):
            return [self._reply() for _ in range(int(line[1:]))]
        raise ConnectionError(line or "connection closed")


def primary():
    """Connects to the primary that the first available Sentinel names."""
    for address in os.environ["ADDRESSES"].split():
        try:
            sentinel = Connection(address, os.environ["SENTINEL_PORT"])
            server = Connection(*sentinel.call("SENTINEL get-master-addr-by-name mymaster"))
            if server.call("ROLE")[0] == "master":
                return server
        except OSError:
            continue
    raise ConnectionError("no primary")
