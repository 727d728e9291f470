import os, re, shutil, sys, tempfile, yaml
mode, path, *values = sys.argv[1:]
path = os.path.realpath(path)
text = before = open(path, encoding="utf-8", newline="").read()
wanted = yaml.safe_load(text)
for key, value in zip(("bin_dir", "data_dir", "config_dir"), values):
  if wanted["postgresql"].get(key):
    text = re.sub("(\\b" + key + "['\"]? *: +['\"]?)" + re.escape(wanted["postgresql"][key]), lambda found: found[1] + value, text)
    wanted["postgresql"][key] = value
if yaml.safe_load(text) != wanted: sys.exit("its directories are not plain values in the section postgresql")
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
