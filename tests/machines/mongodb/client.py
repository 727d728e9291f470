import os, runpy
from writer import RUN

Connection = runpy.run_path(os.path.join(os.path.dirname(__file__), '../../../playbooks/mongodb/practice/mongosh'))['Connection']


def checked(reply):
    if not reply['ok'] or 'writeErrors' in reply or 'writeConcernError' in reply:
        raise OSError(reply)
    return reply


class Client:
    def __init__(self, host):
        self.connection = Connection(host, 27017, timeout=10)
        checked(self.connection.login('root', 'root-secret'))

    def write(self, number):
        checked(self.connection.run({'insert': RUN, 'documents': [{'_id': number}], 'writeConcern': {'w': 'majority'}, '$db': RUN}))

    def read(self):
        reply = checked(self.connection.run({'find': RUN, 'batchSize': 1000000, '$db': RUN}))
        return [document['_id'] for document in reply['cursor']['firstBatch']]
