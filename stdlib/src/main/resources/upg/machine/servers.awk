# Reads lines of `PID/FILE:TEXT`. Prints the row in TABLE, the lineage and the control group of the topmost process of each server.
{ id = substr($0, 1, index($0, "/") - 1); text = substr($0, index($0, ":") + 1) }
/^[0-9]+\/status:Name:/ { sub(/^Name:[ \t]*/, "", text); name[id] = text }
/^[0-9]+\/status:PPid:/ { parent[id] = $2; ids[++count] = id }
/^[0-9]+\/exe:/ { sub(/(;[0-9a-f]+|[.]dpkg-[a-z]+)? \(deleted\)$/, "", text); sub(/.*\//, "", text); file[id] = text }
/^[0-9]+\/cmdline:/ { command[id] = command[id] text " "; commands++ }
/^[0-9]+\/cgroup:/ && length(text) > length(group[id]) { group[id] = text }
END {
  rows = split(ENVIRON["TABLE"], table, "\n")
  for (row = 1; row <= rows; row++) {
    split(table[row], field, "\t")
    for (i = 1; i <= count; i++) {
      id = ids[i]
      if (name[id] !~ "^(" field[1] ")$" && file[id] !~ "^(" field[1] ")$") continue
      if (command[id] ~ field[2] && command[id] ~ /[^ ]/ && command[id] !~ field[3]) kind[id] = row
    }
  }
  for (i = 1; i <= count; i++) {
    id = ids[i]
    if (!(id in kind) || (parent[id] in kind) && kind[parent[id]] == kind[id]) continue
    lineage = id
    depth = 0
    for (above = parent[id]; above > 1 && depth++ < 100; above = parent[above]) lineage = lineage "," above
    print kind[id], lineage, (group[id] == group[1] ? "" : group[id])
  }
  if (name[1] != "" && commands) print "complete"
}
