"""Speaks version 4 of the CQL protocol. As a program, it fails unless each of the given hosts can read from all replicas."""
import re, socket, struct, sys
from writer import RUN

ERROR, STARTUP, QUERY, AUTH_RESPONSE = 0, 1, 7, 15
QUORUM, ALL = 4, 5


def sized(value):
    return struct.pack('>i', len(value)) + value


class Client:
    def __init__(self, host):
        self.stream = socket.create_connection((host, 9042), 20).makefile('rwb')
        self.call(STARTUP, b'\0\1\0\x0bCQL_VERSION\0\x053.0.0')
        self.call(AUTH_RESPONSE, sized(b'\0cassandra\0cassandra'))

    def call(self, opcode, body):
        self.stream.write(struct.pack('>BBhB', 4, 0, 0, opcode) + sized(body))
        self.stream.flush()
        *_, opcode, size = struct.unpack('>BBhBi', self.stream.read(9))
        response = self.stream.read(size)
        if opcode == ERROR:
            raise OSError(response)
        return response

    def query(self, text, consistency=QUORUM):
        return self.call(QUERY, sized(text.encode()) + struct.pack('>hB', consistency, 0))

    def write(self, number):
        self.query("INSERT INTO test.%s (id) VALUES ('<%d>')" % (RUN, number))

    def read(self):
        return re.findall(rb'<(\d+)>', self.query('SELECT id FROM test.' + RUN))


if __name__ == '__main__':
    clients = [Client(host) for host in sys.argv[1:]]
    clients[0].query("CREATE KEYSPACE IF NOT EXISTS test WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}")
    clients[0].query('CREATE TABLE IF NOT EXISTS test.%s (id text PRIMARY KEY)' % RUN)
    for client in clients:
        client.query("SELECT id FROM test.%s WHERE id = 'none'" % RUN, ALL)
