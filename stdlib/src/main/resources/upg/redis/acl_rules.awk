# Redis doesn't list the rules as they were written. `meaning` returns the same text for all rules that permit the same.
function sorted(set,  item, count, list, at, text) {
  for (item in set) {
    for (at = ++count; at > 1 && list[at - 1] > item ""; at--) list[at] = list[at - 1]
    list[at] = item ""
  }
  for (at = 1; at <= count; at++) text = text " " list[at]
  return text
}
function drop(set, pattern,  item) { for (item in set) if (item ~ pattern) delete set[item] }
function permits(name) { return name in allowed ? allowed[name] : base }
function allow(name, is_allowed,  list, at, parent) {
  if (name in subcommands) {
    for (at = split(subcommands[name], list, " "); at > 0; at--) allowed[list[at]] = is_allowed
  } else if (name in known || name !~ /[|]/) {
    allowed[name] = is_allowed
    for (at in arguments) if (index(at, name "|") == 1) delete arguments[at]
  } else {
    parent = name; sub(/[|].*/, "", parent)
    if (!permits(parent)) arguments[name]
  }
}
function apply(rule,  word, list, at, mode) {
  word = tolower(rule)
  if (word ~ /^(allcommands|nocommands|[-+]@all)$/) { base = word ~ /^[a+]/; split("", allowed); split("", arguments) }
  else if (word ~ /^[-+]@/) for (at = split(members[substr(word, 3)], list, " "); at > 0; at--) allow(list[at], word ~ /^[+]/)
  else if (word ~ /^[-+]/) allow(substr(word, 2), word ~ /^[+]/)
  else if (word ~ /^(resetkeys|allkeys|~[*])$/) { drop(patterns, "^%"); if (word != "resetkeys") apply("%RW~*") }
  else if (word ~ /^(resetchannels|allchannels|&[*])$/) { drop(patterns, "^&"); if (word != "resetchannels") patterns["&*"] }
  else if (word ~ /^(resetdbs|alldbs)$/) drop(patterns, "^db=")
  else if (word ~ /^[~%]/) {
    mode = substr(word, 1, index(word, "~"))
    if (mode == "~" || mode ~ /r/) patterns["%R" substr(rule, length(mode))]
    if (mode == "~" || mode ~ /w/) patterns["%W" substr(rule, length(mode))]
  } else if (word !~ /sanitize-payload$/) patterns[rule]
}
# Leaves its commands in `allowed`.
function selector(rules,  list, count, at, text, name, others) {
  split("", patterns)
  count = split(channels " -@all " rules, list, " ")
  for (at = 1; at <= count; at++) apply(list[at])
  for (at = 1; at <= total; at++) if (!(commands[at] in subcommands)) text = text permits(commands[at])
  for (name in allowed) if (!(name in known) && allowed[name] != base) others[name]
  return text sorted(others) sorted(arguments) sorted(patterns)
}
# Leaves its passwords in `passwords`.
function meaning(rules,  list, count, at, word, state, root, open, selectors) {
  count = split("reset " rules, list, " ")
  for (at = 1; at <= count; at++) {
    word = tolower(list[at])
    if (open != "" || word ~ /^[(]/) {
      open = open " " list[at]
      if (word ~ /[)]$/) { selectors = selectors " (" selector(substr(open, 3, length(open) - 3)) ")"; open = "" }
    }
    else if (word == "reset") { state = "off"; root = selectors = ""; split("", passwords) }
    else if (word == "clearselectors") selectors = ""
    else if (word == "on" || word == "off") state = word
    else if (word == "nopass" || word == "resetpass") { split("", passwords); if (word == "nopass") passwords[word] }
    else if (word ~ /^#/) { delete passwords["nopass"]; passwords[word] }
    else if (word ~ /^!/) delete passwords["#" substr(word, 2)]
    else root = root " " list[at]
  }
  return state sorted(passwords) selectors " " selector(root)
}
