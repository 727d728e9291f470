import os, socket, struct
from writer import RUN, TIMEOUT, tls


class Client:
    def __init__(self, host):
        plain = socket.create_connection((host, 2181), TIMEOUT)
        self.stream = (tls().wrap_socket(plain, server_hostname=host) if os.path.exists('tls-' + host) else plain).makefile('rwb')
        self.exchange(struct.pack('>iqiq', 0, 0, 10000, 0) + self.text('\0' * 16))

    @staticmethod
    def text(value):
        return struct.pack('>i', len(value)) + value.encode()

    def exchange(self, request):
        self.stream.write(struct.pack('>i', len(request)) + request)
        self.stream.flush()
        return self.stream.read(struct.unpack('>i', self.stream.read(4))[0])

    def call(self, operation, body):
        reply = self.exchange(struct.pack('>ii', 1, operation) + body)
        if reply[12:16] != bytes(4):
            raise OSError(reply)
        return reply[16:]

    def write(self, number):
        open_acl = struct.pack('>ii', 1, 31) + self.text('world') + self.text('anyone')
        self.call(1, self.text('/%s-%d.' % (RUN, number)) + self.text('') + open_acl + bytes(4))

    def read(self):
        return [name.split(b'.')[0] for name in self.call(8, self.text('/') + b'\0').split(RUN.encode() + b'-')[1:]]
