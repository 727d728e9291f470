import socket
from writer import RUN, TIMEOUT, tls


class Client:
    def __init__(self, host):
        self.connect(host, 26379, 'admin', 'sentinel-secret')
        primary, port = self.call('SENTINEL', 'get-master-addr-by-name', 'mymaster')
        self.connect(primary, int(port), 'app', 'app-secret')

    def connect(self, host, port, *login):
        self.stream = tls().wrap_socket(socket.create_connection((host, port), TIMEOUT), server_hostname=host).makefile('rwb')
        self.call('AUTH', *login)

    def call(self, *words):
        self.stream.write(' '.join(words).encode() + b'\r\n')
        self.stream.flush()
        return self.reply()

    def reply(self):
        line = self.stream.readline().decode().strip()
        if not line or line[0] == '-':
            raise OSError(line)
        if line[0] == '*':
            return [self.reply() for _ in range(int(line[1:]))]
        return self.stream.readline().decode().strip() if line[0] == '$' else line

    def write(self, number):
        self.call('SADD', RUN, str(number))

    def read(self):
        return self.call('SMEMBERS', RUN)
