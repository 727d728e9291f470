# Turns the properties of a server into those of a client. The settings of the listener take precedence.
# This file goes between single quotes, so it must have none.

# Returns the login module of the server for a mechanism, as the value of a property. A client accepts only one module.
function jaas_login(file, listener, mechanism,  status, row, text, token, entry, section, class, modules) {
  while (file != "" && (status = (getline row < file)) > 0) text = text row "\n"
  if (status < 0) { print file " is not readable: correct that, or set `client_config`" > "/dev/stderr"; exit 1 }
  class = mechanism == "GSSAPI" ? "krb5" : tolower(substr(mechanism, 1, 5))
  while (match(text, /^("([^"\\]|\\.)*"|\/\/[^\n]*|\/[*]([^*]|[*]+[^*\/])*[*]+\/|[^"\/{};]+|.)/)) {
    token = substr(text, 1, RLENGTH); text = substr(text, RLENGTH + 1)
    if (token ~ /^\/[\/*]/) continue
    if (token !~ /^[{};]$/) { entry = entry token; continue }
    gsub(/[\r\n]/, " ", entry); gsub(/^[ \t]+|[ \t]+$/, "", entry); gsub(/\\/, "&&", entry)
    if (token == "{") section = entry
    else if (entry != "" && (!(section in modules) || tolower(entry) ~ "^[^ ]*" class)) modules[section] = entry ";"
    entry = ""
  }
  return ((listener ".KafkaServer") in modules) ? modules[listener ".KafkaServer"] : modules["KafkaServer"]
}
function setting(key, otherwise,  text) { text = (key in value) ? value[key] : otherwise; gsub(/[ \t\\]/, "", text); return text }
function adopt(prefix,  key, name) {
  for (key in value) {
    name = substr(key, length(prefix) + 1)
    if (key == prefix name && name ~ /^(ssl[.]|sasl[.]|(config|security)[.]providers)/) client[name] = value[key]
  }
}
{ sub(/\r$/, ""); sub(/^[ \t]+/, "") }
line == "" && /^([#!]|$)/ { next }
/(^|[^\\])(\\\\)*\\$/ { line = line substr($0, 1, length($0) - 1); next }
{ key = line = line $0; sub(/[ \t=:].*/, "", key); sub(/^[^ \t=:]*[ \t]*[=:]?[ \t]*/, "", line); value[key] = line; line = "" }
END {
  listener = tolower(ENVIRON["UPG_LISTENER"])
  protocol = toupper(listener)
  count = split(toupper(setting("listener.security.protocol.map")), map, /[:,]/)
  for (i = 1; i < count; i += 2) if (map[i] == toupper(listener)) protocol = map[i + 1]
  mechanism = setting("sasl.mechanism.inter.broker.protocol", "GSSAPI")
  adopt("")
  adopt("listener.name." listener ".")
  delete client["sasl.jaas.config"]
  adopt("listener.name." listener "." tolower(mechanism) ".")
  client["security.protocol"] = protocol
  if (protocol ~ /^SASL/) {
    client["sasl.mechanism"] = mechanism
    login = ("sasl.jaas.config" in client) ? client["sasl.jaas.config"] : jaas_login(ENVIRON["UPG_JAAS"], listener, mechanism)
    if (login == "") { print "found no " mechanism " login of the broker: set `client_config`" > "/dev/stderr"; exit 1 }
    client["sasl.jaas.config"] = login
  }
  for (key in client) print key "=" client[key]
}
