import socket
from writer import RUN, TIMEOUT

# One key in each shard.
KEYS = ['%s{%s}' % (RUN, tag) for tag in 'abc']


class Connection:
    def __init__(self, host, port):
        self.stream = socket.create_connection((host, int(port)), TIMEOUT).makefile('rwb')
        self.call('AUTH', 'cluster-secret')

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


class Client:
    def __init__(self, host):
        self.owners = dict.fromkeys(KEYS, Connection(host, 7000))

    def call(self, command, key, *words):
        try:
            return self.owners[key].call(command, key, *words)
        except OSError as error:
            if not str(error).startswith('-MOVED'):
                raise
            self.owners[key] = Connection(*str(error).split()[2].split(':'))
            return self.owners[key].call(command, key, *words)

    def write(self, number):
        self.call('SADD', KEYS[number % len(KEYS)], str(number))

    def read(self):
        return [number for key in KEYS for number in self.call('SMEMBERS', key)]
