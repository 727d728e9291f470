# Reads the reports of kafka-log-dirs.sh and kafka-topics.sh: see `_partition_problems`.
function has(list, item) { return item != "" && index("," list ",", "," item ",") }
function without(list, others,  items, size, i, rest) {
  size = split(list, items, ",")
  for (i = 1; i <= size; i++) if (items[i] != "" && !has(others, items[i])) rest = rest (rest == "" ? "" : ",") items[i]
  return rest
}
function overlap(list, others) { return without(list, others) != without(list, "") }
function add(kind, detail,  group) {
  group = kind SUBSEP detail
  if (!count[group]++) { groups[++found] = group; first[group] = partition }
  if (kind ~ /thin|single/ && !named[topic]++ && ++names[group] <= 20) topics[group] = topics[group] topic ","
}
BEGIN { down = ENVIRON["DOWN"]; stopping = ENVIRON["STOPPING"] }
/^!authorizer/ { expected = 1; next }
/^!topics/ { describing = 1; next }
/^!failed/ { print "failed", substr($0, 9); next }
!describing && /^"partition":/ { split($0, words, "\""); if (!exists[words[4]]++) stored[++total] = words[4] }
!describing && /^"broker":/ { id = $0; gsub(/[^0-9]/, "", id); print "broker", id }
!describing { if (NF) expected = 1; depth += gsub(/\[/, "") - gsub(/\]/, ""); next }
/^Error/ && !errors++ { print "failed topics"; print > "/dev/stderr" }
{
  split("", field)
  for (i = 1; i <= NF; i++) if (at = index($i, ":")) field[substr($i, 1, at - 1)] = substr($i, at + 2)
  topic = field["Topic"]
}
"PartitionCount" in field {
  configs = "," field["Configs"]
  minimum[topic] = match(configs, /,min\.insync\.replicas=/) ? substr(configs, RSTART + RLENGTH) + 0 : 1
  unclean[topic] = configs ~ /,unclean\.leader\.election\.enable=true/
}
"Partition" in field && "Isr" in field {
  partition = topic "-" field["Partition"]; visible[partition] = 1
  isr = field["Isr"]; in_sync = split(isr, words, ","); replicas = split(field["Replicas"], words, ",")
  missing = without(field["Replicas"], isr)
  if (ENVIRON["LIVE"] != "" && (dead = without(missing, ENVIRON["LIVE"] "," down)) != "") down = down "," dead
  required = ENVIRON["EXEMPT_ALL"] == "true" || has(ENVIRON["EXEMPT"], topic) ? 0 : topic in minimum ? minimum[topic] : replicas
  offline = field["Leader"] !~ /^[0-9]/
  moving = "Adding Replicas" in field
  complete = without(isr "," field["Elr"] "," field["LastKnownElr"], "N/A")
  if (has(field["Replicas"], stopping) && overlap(field["Replicas"], ENVIRON["BUSY"])) add("shared")
  else if (offline && !overlap(complete, down)) add("offline")
  else if (offline && unclean[topic] && has(missing, stopping) && !has(complete, stopping)) add("unclean", complete)
  else if (!offline && moving && !overlap(missing, down)) add("moving")
  else if (!offline && !moving && without(missing, down "," stopping) != "") add("behind", missing)
  else if (!offline && missing != "" && has(isr, stopping) && (in_sync == 1 || in_sync <= required)) add("needed", missing)
  else if (replicas <= required) add(replicas == 1 ? "single" : "thin")
}
END {
  if (expected) print "brokers", depth ? "truncated" : "listed"
  for (i = 1; i <= total; i++) {
    partition = topic = stored[i]; sub(/-[0-9]+$/, "", topic)
    if (!(partition in visible) && !has(ENVIRON["EXEMPT"], topic)) add("hidden")
  }
  for (i = 1; i <= found; i++) { split(groups[i], words, SUBSEP); print words[1], count[groups[i]], first[groups[i]], words[2] topics[groups[i]] }
}
