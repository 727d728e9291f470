# Prints a file with the new image. With `check`, it only reports each place, as `old`, `new` or `other`.
# podman records an image with its registry, which the file may leave out.
function state(word) {
  if (word == ENVIRON["UPG_NEW"]) return "new"
  return index("/" ENVIRON["UPG_OLD"] " ", "/" word " ") || compose && index("/" ENVIRON["UPG_OLD"] " ", "/" word ":latest ") ? "old" : "other"
}
BEGIN { compose = ENVIRON["UPG_KIND"] == "compose" }
/^[ \t]*([#;]|\r?$)/ { if (!check) print; next }
compose {
  depth = match($0, /[^ ]/); key = $1; gsub(/["\047:\r]/, "", key)
  if (depth == 1) { section = key; outer = 0 } else if (!outer) outer = depth
  if (depth == outer) { service = key; inner = 0 } else if (!inner) inner = depth
  if (section == "services" && service == ENVIRON["UPG_SERVICE"] && depth > outer && depth == inner && key == "image") {
    word = $2; gsub(/["\047\r]/, "", word)
    if (check) print state(word)
    at = index($0, ":"); at += index(substr($0, at + 1), word)
    if (state(word) == "old") $0 = substr($0, 1, at - 1) ENVIRON["UPG_NEW"] substr($0, at + length(word))
  }
  if (!check) print
  next
}
{
  for (done = ""; match($0, /[^ \t\r"\047=\\]+/); $0 = rest) {
    word = substr($0, RSTART, RLENGTH); done = done substr($0, 1, RSTART - 1); rest = substr($0, RSTART + RLENGTH)
    found = word ~ /[:@]/ ? state(word) : "other"
    if (check && found != "other") print found
    done = done (found == "old" ? ENVIRON["UPG_NEW"] : word)
  }
  if (!check) print done $0
}
