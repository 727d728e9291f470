# Reads the changes and then the properties, and prints the merged properties.
function refuse(why) { print "`changes` " why > "/dev/stderr"; refused = 1; exit 1 }
function key(text) { sub(/^[ \t]+/, "", text); sub(/[ \t\r=:].*/, "", text); return text }
function continues(text) { return text ~ /(^|[^\\])(\\\\)*\\\r?$/ }
FILENAME == ARGV[1] {
  sub(/^\357\273\277/, ""); sub(/\r$/, "")
  if (/^[ \t]*([#!]|$)/) next
  if (!/^[ \t]*[A-Za-z0-9._-]+[ \t]*=[\t -~]*$/ || continues($0)) refuse("line " FNR ": expected key=value on one line, in ASCII")
  if (key($0) ~ /^(node\.id|broker\.id|process\.roles)$/) refuse("must not set " key($0))
  keys[++count] = key($0); line[key($0)] = $0
  next
}
!continued && /^[ \t]*[#!]/ { print; next }
!continued { replaced = (key($0) in line); if (replaced && !written[key($0)]++) print line[key($0)] }
{ if (!replaced) print; continued = continues($0) }
END {
  if (refused) exit 1
  if (!count) refuse("has no settings")
  if (continued) print ""
  for (i = 1; i <= count; i++) if (!written[keys[i]]++) print line[keys[i]]
}
