# A description must be the same in every version. Commands and their categories aren't, so it has only a sample of them.
function describe(rules,  list, count, at, text) {
  gsub(/ [(]/, " ", rules)
  count = split(rules, list, " ")
  for (at = 1; at <= count; at++) if (list[at] ~ /^(on|off|nopass)$|^[~%&]/) text = text " " list[at]
  count = split("get set del keys flushall hset lpush sadd zadd xadd eval multi publish subscribe psync info shutdown", list, " ")
  for (at = 1; at <= count; at++) if (list[at] in known && permits(list[at])) text = text " +" list[at]
  return text
}
{ rest = $0; sub(/^[^ ]+ [^ ]+ ?/, "", rest) }
$1 == "running" { names[++users] = $2; running[$2] = rest }
$1 == "categories" { listed = split($0, categories, " "); category = 2 }
$1 == "command" && $2 == "PONG" { category++; next }
$1 == "command" && NF == 2 {
  members[tolower(categories[category])] = members[tolower(categories[category])] " " ($2 = tolower($2))
  if ($2 in known) next
  known[$2]; commands[++total] = $2
  if (split($2, parts, "|") == 2) subcommands[parts[1]] = subcommands[parts[1]] " " $2
}
$1 == "version" { is_old = $2 + 0 < 7 }
$1 == "channels" { channels = $2 }
$1 == "requirepass" { requirepass = rest }
$1 == "defined" { if ($2 in saved && !is_old) print "repeated", $2; saved[$2] = "" }
$1 == "saved" { saved[$2] = saved[$2] " " rest }
$1 == "loaded" && /[\/.]/ { loaded[$2] }
$1 == "loadmodule" { filed[$2] }
$1 == "aclfile" { has_aclfile = 1 }
$1 ~ /^(config|aclfile|include|unreadable|option)$/ { print }
END {
  if (!total || category != listed + 1) exit 1
  if (ENVIRON["CHANNELS"] != "") channels = ENVIRON["CHANNELS"]
  if (channels == "") channels = is_old ? "allchannels" : "resetchannels"
  if (!("default" in saved)) saved["default"] = "on ~* &* +@all " (requirepass == "" || has_aclfile ? "nopass" : requirepass)
  for (at = 1; at <= users; at++) {
    name = names[at]
    expected = name in saved ? meaning(saved[name]) : ""
    if (meaning("resetchannels " running[name]) != expected) print "unsaved", name
    print "user", name describe(running[name])
    if (running[name] ~ /(^| )#/) print "login", name sorted(passwords)
  }
  for (name in saved) if (!(name in running)) print "unsaved", name
  for (name in loaded) if (!(name in filed)) print "module", name
  print "end"
}
