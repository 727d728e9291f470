import base64, http.client, json
from writer import RUN, TIMEOUT, tls


class Client:
    def __init__(self, host):
        self.http, self.headers = http.client.HTTPSConnection(host, 2379, timeout=TIMEOUT, context=tls()), {}
        try:
            self.headers = {'Authorization': self.call('auth/authenticate', name='root', password='root-secret')['token']}
        except OSError as error:
            if 'authentication is not enabled' not in str(error):
                raise

    def call(self, path, **body):
        self.http.request('POST', '/v3/' + path, json.dumps(body), self.headers)
        response = self.http.getresponse()
        if response.status != 200:
            raise OSError(response.read())
        return json.load(response)

    @staticmethod
    def key(suffix):
        return base64.b64encode((RUN + suffix).encode()).decode()

    def write(self, number):
        self.call('kv/put', key=self.key('/%d' % number))

    def read(self):
        found = self.call('kv/range', key=self.key('/'), range_end=self.key('0'))['kvs']
        return [base64.b64decode(item['key']).split(b'/')[1] for item in found]
