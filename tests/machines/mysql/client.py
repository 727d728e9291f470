import os, select, subprocess
from writer import RUN


class Client:
    def __init__(self, host):
        self.mysql = subprocess.Popen(
            ['./mysql-client', '--no-defaults', '-NB', '--unbuffered', '--connect-timeout=2', '--host=' + host, '--user=app', 'app'],
            env=dict(os.environ, MYSQL_PWD='app-secret'), stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)

    def __del__(self):
        self.mysql.kill()
        self.mysql.wait()

    def call(self, sql):
        os.write(self.mysql.stdin.fileno(), sql.encode() + b';\n')
        line = select.select([self.mysql.stdout], [], [], 10)[0] and self.mysql.stdout.readline()
        if not line:
            raise OSError('no answer')
        return line

    def write(self, number):
        self.call('INSERT INTO %s VALUES (%d); SELECT 1' % (RUN, number))

    def read(self):
        return self.call('SELECT JSON_ARRAYAGG(n) FROM ' + RUN).strip(b'[]\n').split(b',')
