# Reads the report of kafka-topics.sh, and prints `BROKER PARTITION...` and `rack RACK TOPIC`: see `shares`.
BEGIN { for (i = split(ENVIRON["RACKS"], words, " "); i > 0; i--) { id = words[i]; sub(/=.*/, "", id); rack[id] = substr(words[i], length(id) + 2) } }
/^(!failed|Error)/ { print "failed"; next }
{
  split("", field)
  for (i = 1; i <= NF; i++) if (at = index($i, ":")) field[substr($i, 1, at - 1)] = substr($i, at + 2)
}
"Partition" in field && "Replicas" in field {
  size = split(field["Replicas"], ids, ",")
  for (i = 1; i <= size; i++) if (!(ids[i] in rack)) ids[i] = "dead"
  for (i = 1; i <= size; i++) for (j = 1; j < i; j++) if (ids[i] != ids[j] && !((ids[i], ids[j]) in seen)) {
    seen[ids[i], ids[j]] = seen[ids[j], ids[i]] = 1
    partition = field["Topic"] "-" field["Partition"]
    held[ids[i]] = held[ids[i]] " " partition; held[ids[j]] = held[ids[j]] " " partition
    if (ids[i] in rack && ids[j] in rack && rack[ids[i]] != "" && rack[ids[i]] == rack[ids[j]] && !told[rack[ids[i]]]++) print "rack", rack[ids[i]], field["Topic"]
  }
}
END { for (id in held) print id held[id] }
