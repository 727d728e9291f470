# Reads lines of a kind and a path from contents.sh. Prints the mounts, closed directories, data and programs that a swap would move.
# A path without its version or the suffix of a backup.
function stem(path) { sub(/(~|[.](bak|old|orig))$/, "", path); gsub(/[-._]?[0-9]+/, "", path); return path }
function parent(path) { sub(/\/?[^\/]*$/, "", path); return path }
function is_below(path, set) { for (; path != ""; path = parent(path)) if (path in set) return 1; return 0 }
function is_in_empty_directory(path) {
  while (path != "" && !(path in directories)) path = parent(path)
  return path != "" && !(path in filled)
}
# A directory of the vendor may have such a name too. In a shared prefix, `etc` and `var` have one for each program.
function is_in_data_directory(path) {
  if (path ~ /^(data|db)\//) return 1
  for (path = parent(path); path != "" && !(path in filled); path = parent(path)) {
    if (path ~ /\/(data|db)$/ || path ~ /^(etc|var)\/[^\/]*$/ && path !~ /^var\/(logs?|run|tmp)$/) return 1
  }
  return 0
}
function is_data(path) {
  if (path ~ ENVIRON["DATABASE"]) return 1
  if (path ~ /[.](pid|out|err|nohup)([.][^\/]*)?$/) return 0
  is_new = !(stem(path) in shipped)
  if (is_new && is_in_data_directory(path)) return 1
  if (path ~ /(^|\/)logs?\//) return 0
  if (is_new && is_in_empty_directory(path)) return 1
  # A write-ahead log has a number.
  if (path ~ /[.]log([.][^\/]*)?$/ && path !~ /(^|\/)[0-9]+[.]log$/) return 0
  return path in written || is_new && path ~ /[.](db|sqlite3?)$|(^|\/)nodes[.]conf$/
}
{ kind = $1; path = substr($0, length(kind) + 2); sub(/^[.]\//, "", path); is_directory = sub(/\/+$/, "", path) }
{ entry = path; sub(/\/.*/, "", entry) }
kind == "earlier" { shipped[stem(path)] }
kind == "carried" { carried[path] }
kind == "written" { written[path] }
kind == "new" {
  entries[entry]; shipped[stem(path)]
  if (is_directory) directories[path]; else leaves[path]
  is_placeholder = is_directory || tolower(path) ~ /\/([.](git)?keep|[.]gitignore|readme[^\/]*)$/
  for (above = parent(path); above != ""; above = parent(above)) { directories[above]; if (!is_placeholder) filled[above] }
}
kind == "mount" && entry in entries { print "mount", path }
kind !~ /^(file|executable|linked|closed)$/ || is_below(path, carried) { next }
kind == "closed" { print "closed", path; next }
# The archive has a link in the place of this one.
kind == "linked" && is_below(parent(path), leaves) { next }
ENVIRON["REPLACEABLE"] != "" && path ~ ENVIRON["REPLACEABLE"] && !(path in written && is_data(path)) { next }
is_data(path) { if (!(entry in reported)) print "data", path; reported[entry]; next }
kind == "linked" || stem(path) in shipped { next }
path ~ /[.]so([.][0-9]+)*$/ || kind == "executable" && path ~ /^s?bin\/[^\/]*$/ { print "program", path; next }
kind == "executable" { print "executable", path }
