from patroni.client import Client  # Its writes also need etcd's quorum.
