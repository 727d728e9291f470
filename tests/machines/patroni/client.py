import os, select, subprocess
from writer import RUN


class Client:
    def __init__(self, host):
        self.psql = subprocess.Popen(
            ['psql', '-qAtX', '-v', 'ON_ERROR_STOP=1', 'host=%s user=postgres connect_timeout=2 target_session_attrs=read-write' % host],
            env=dict(os.environ, PGPASSWORD='postgres-secret'), stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.call("create table if not exists %s (n int); select 1" % RUN)

    def __del__(self):
        self.psql.kill()
        self.psql.wait()

    def call(self, sql):
        os.write(self.psql.stdin.fileno(), sql.encode() + b';\n')
        line = select.select([self.psql.stdout], [], [], 10)[0] and self.psql.stdout.readline()
        if not line:
            raise OSError('no answer')
        return line

    def write(self, number):
        self.call('insert into %s values (%d) returning n' % (RUN, number))

    def read(self):
        return self.call("select string_agg(n::text, ' ') from " + RUN).split()
