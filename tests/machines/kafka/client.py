"""Writes to a topic with one partition, so only its leader accepts a write. As a program, it prints the number of in-sync replicas."""
import re, socket, struct, sys, time
from writer import RUN, TIMEOUT

PRODUCE, FETCH, METADATA, SASL_HANDSHAKE, SASL_AUTHENTICATE = 0, 1, 3, 17, 36


def string(text):
    return struct.pack('>h', len(text)) + text.encode()


def sized(data):
    return struct.pack('>i', len(data)) + data


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def batch(value):
    """Returns a batch of one short record without a key. A record's lengths are zigzag-encoded."""
    record = bytes([0, 0, 0, 1, 2 * len(value)]) + value + bytes(1)
    now = int(time.time() * 1000)
    checked = struct.pack('>hiqqqhiib', 0, 0, now, now, -1, -1, -1, 1, 2 * len(record)) + record
    return bytes(8) + sized(struct.pack('>ibI', -1, 2, crc32c(checked)) + checked)


TOPICS = struct.pack('>i', 1) + string(RUN)
PARTITION = TOPICS + struct.pack('>ii', 1, 0)


class Client:
    def __init__(self, host):
        self.stream = socket.create_connection((host, 9092), TIMEOUT).makefile('rwb')
        self.call(SASL_HANDSHAKE, 1, string('PLAIN'))
        self.call(SASL_AUTHENTICATE, 1, sized(b'\0admin\0admin-secret'))

    def call(self, key, version, body):
        self.stream.write(sized(struct.pack('>hhi', key, version, 0) + string('writer') + body))
        self.stream.flush()
        return self.stream.read(*struct.unpack('>i', self.stream.read(4)))

    def call_leader(self, key, version, body):
        reply = self.call(key, version, body).partition(PARTITION)[2]
        if reply[:2] != bytes(2):
            raise OSError(reply)
        return reply

    def write(self, number):
        self.call_leader(PRODUCE, 3, struct.pack('>hhi', -1, -1, TIMEOUT * 1000) + PARTITION + sized(batch(b'<number %d>' % number)))

    def read(self):
        limit = 1 << 24
        reply = self.call_leader(FETCH, 4, struct.pack('>iiiib', -1, 0, 0, limit, 0) + PARTITION + struct.pack('>qi', 0, limit))
        return re.findall(rb'<number (\d+)>', reply)

    def in_sync(self):
        """The first request creates the topic. The count follows the partition's leader and its three replicas."""
        topic = self.call(METADATA, 4, TOPICS + b'\1').partition(string(RUN))[2]
        return struct.unpack_from('>?ihii4ii', topic)[-1]


if __name__ == '__main__':
    print(Client(sys.argv[1]).in_sync())
