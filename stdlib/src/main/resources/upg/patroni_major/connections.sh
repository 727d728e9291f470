unset PGHOSTADDR PGSERVICE PGDATA PGOPTIONS PGUSER PGPASSWORD
export PGDATABASE=postgres PGCONNECT_TIMEOUT=10
die() { echo "$*" >&2; exit 1; }
login() {
  "$PYTHON" -c 'if True:
    import os, sys, yaml
    config, role, *command = sys.argv[1:]
    logins = yaml.safe_load(open(config, "rb"))["postgresql"].get("authentication") or {}
    for key, value in (logins.get(role) or {}).items():
      if value is not None: os.environ["PG" + key.replace("username", "user").replace("_", "").upper()] = str(value)
    os.execvp(command[0], command)' "$CONFIG" "$@"
}
connect() {
  runs "$1" || die "PostgreSQL is not running in $1"
  PGPORT=$(sed -n 4p "$1/postmaster.pid")
  PGHOST=$(sed -n 5p "$1/postmaster.pid")
  case $PGHOST in /*) export PGHOST PGPORT ;; *) die "PostgreSQL has no Unix socket in an absolute directory" ;; esac
}
sql() { login superuser "$1/psql" -XAtqw -v ON_ERROR_STOP=1 -c "$2"; }
each_database() { sql "$1" 'SELECT datname FROM pg_database WHERE datallowconn' | while IFS= read -r PGDATABASE; do "$2"; done; }
