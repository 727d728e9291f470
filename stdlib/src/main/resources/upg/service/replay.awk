# Turns the recorded command of a container into one that creates it again, with the name $2 and the image $3.
function digit(hex, at) { return index("0123456789abcdef", substr(hex, at, 1)) - 1 }
function text(hex,  i, s) { for (i = 1; i < length(hex); i += 2) s = s sprintf("%c", digit(hex, i) * 16 + digit(hex, i + 1)); return s }
function quoted(s) { gsub(/\047/, "\047\"\047\"\047", s); return " \047" s "\047" }
function is_image(s) { return index(image, "/" s " ") || index(image, "/" s ":latest ") || length(s) > 11 && index("sha256:" id, s) }
function refuse(why) { print why | "cat >&2"; exit 1 }
$1 == "A" { word[++count] = text($2) }
$1 == "C" { command[++commands] = text($2) }
$1 == "N" { image = "/" $2 " " }
$1 == "I" { id = $2 }
END {
  for (verb = 2; verb <= count && word[verb] !~ /^(run|create)$/; verb++) line = line quoted(word[verb])
  for (at = verb + 1; at <= count; at++) if (is_image(word[at]) && (at == count || count - at == commands && word[at + 1] == command[1])) break
  if (at > count) refuse("podman has no record of a run or create command with its image")
  line = "podman" line " create --pull=never --name \"$2\""
  for (i = verb + 1; i < at; i++) {
    option = word[i]; value = word[i + 1]
    if (option ~ /^--[^=]*=/) { value = option; sub(/=.*/, "", option); sub(/^[^=]*=/, "", value) }
    if (option ~ /^(-e|--env)$/ && value !~ /=/ || option == "--env-host") refuse("it took variables from a shell, with " option)
    if (option ~ /^(-v|--volume)$/ && value ~ /^[.]/ || option ~ /^--(env|label)-file$/ && value !~ /^\//) refuse(option " has the relative path " value)
    if (option ~ /^--(env|label)-file$/ && (getline unused < value) < 0) refuse(value " is missing or unreadable")
    if (option ~ /^--(cidfile|rootfs)$/ || option == "--pod" && value ~ /^new:/) refuse(option " works only once")
    if (option ~ /^--(name|pull|detach-keys)$/) { i += word[i] !~ /=/; continue }
    if (option ~ /^(-d|--detach|--sig-proxy|--replace)$/) continue
    if (option ~ /^-[dit]+$/) sub(/d/, "", word[i])
    line = line quoted(word[i])
  }
  line = line " \"$3\""
  for (i = at + 1; i <= count; i++) line = line quoted(word[i])
  print line
}
