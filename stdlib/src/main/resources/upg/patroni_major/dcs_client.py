import json, os, sys
from patroni.config import Config
from patroni.dcs import get_dcs
dcs = get_dcs(dict(Config(sys.argv[1], validator=None).copy(), patronictl=True))
cluster = dcs.get_cluster()
if len(sys.argv) == 2:
  print("id", cluster.initialize)
  print("leader", cluster.leader.name if cluster.leader else "")
  sys.exit()
system_id, saved, commands = sys.argv[2:]
if cluster.config and cluster.config.data:
  if cluster.initialize == system_id: sys.exit()
  with open(saved + ".new", "w") as file:
    json.dump(dict(cluster.config.data, pause=True), file)
    file.flush()
    os.fsync(file.fileno())
  os.replace(saved + ".new", saved)
config = json.load(open(saved))
for section, key, value in json.load(open(commands))["dynamic"] if os.path.exists(commands) else []:
  config.setdefault("postgresql", {}).setdefault(section, {})[key] = value
dcs.delete_cluster()
if not (dcs.initialize(create_new=True, sysid=system_id) and dcs.set_config_value(json.dumps(config))): sys.exit("the DCS refused the new state")
