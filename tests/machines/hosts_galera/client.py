from galera.client import Client as Galera
from rabbitmq.client import Client as Rabbitmq


class Client:
    """A number counts as written if both clusters have it."""

    def __init__(self, host):
        self.clients = [Galera(host), Rabbitmq(host)]

    def write(self, number):
        for client in self.clients:
            client.write(number)

    def read(self):
        galera, rabbitmq = (set(map(int, client.read())) for client in self.clients)
        return galera & rabbitmq
