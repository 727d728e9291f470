import json, os, sys, yaml
config, old_file, new_file, *commands = sys.argv[1:]
if os.path.exists(new_file): sys.exit()
given = dict(zip(("archive_command", "restore_command"), commands))
local = yaml.safe_load(open(config, "rb"))["postgresql"]
dynamic = json.load(open(local["data_dir"] + "/patroni.dynamic.json")).get("postgresql") or {}
old = {
  place: [(section, key, value) for section in ("parameters", "recovery_conf") for key, value in (settings.get(section) or {}).items() if given.get(key)]
  for place, settings in (("local", local), ("dynamic", dynamic))
}
new = {place: [(section, key, given[key]) for section, key, _ in found] for place, found in old.items()}
for path, content in ((old_file, old), (new_file, new)):
  with open(path + ".new", "w") as file:
    json.dump(content, file)
    file.flush()
    os.fsync(file.fileno())
  os.replace(path + ".new", path)
