import http.client, json
from writer import RUN


class Client:
    def __init__(self, host):
        self.http = http.client.HTTPConnection(host, 9200, timeout=10)

    def call(self, method, path, body=None):
        self.http.request(method, '/%s/%s' % (RUN, path), body, {'Content-Type': 'application/json'})
        response = self.http.getresponse()
        if response.status >= 300:
            raise OSError(response.read())
        return json.load(response)

    def write(self, number):
        self.call('PUT', '_doc/%d' % number, '{}')

    def read(self):
        self.call('POST', '_refresh')
        return [hit['_id'] for hit in self.call('GET', '_search?size=100000&_source=false')['hits']['hits']]
