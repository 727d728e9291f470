import json, os, re, shutil, sys, tempfile, yaml
mode, path, commands, *values = sys.argv[1:]
path = os.path.realpath(path)
text = before = open(path, encoding="utf-8", newline="").read()
wanted = yaml.safe_load(text)
for key, value in zip(("bin_dir", "data_dir", "config_dir"), values):
  if wanted["postgresql"].get(key):
    text = re.sub("(\\b" + key + "['\"]? *: +['\"]?)" + re.escape(wanted["postgresql"][key]), lambda found: found[1] + value, text)
    wanted["postgresql"][key] = value
def child(node, name): return next((value for key, value in node.value if key.value == name), None) if node else None
for section, key, value in json.load(open(commands))["local"] if os.path.exists(commands) else []:
  node = child(child(child(yaml.compose(text), "postgresql"), section), key)
  if node and wanted["postgresql"][section][key] != value:
    end = node.start_mark.index + len(text[node.start_mark.index:node.end_mark.index].rstrip())
    text = text[:node.start_mark.index] + json.dumps(value, ensure_ascii=False) + text[end:]
  wanted["postgresql"].setdefault(section, {})[key] = value
if yaml.safe_load(text) != wanted: sys.exit("its directories or its commands for the archive are not plain values in the section postgresql")
if not os.access(os.path.dirname(path), os.W_OK): sys.exit("its directory is not writable")
if mode == "write" and text != before:
  with tempfile.NamedTemporaryFile("w", encoding="utf-8", newline="", dir=os.path.dirname(path), delete=False) as new:
    os.chown(new.name, os.stat(path).st_uid, os.stat(path).st_gid)
    shutil.copystat(path, new.name)
    new.write(text)
    new.flush()
    os.fsync(new.fileno())
  os.replace(new.name, path)
  os.fsync(os.open(os.path.dirname(path), os.O_RDONLY))
