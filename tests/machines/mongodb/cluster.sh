# shellcheck shell=bash
# A MongoDB replica set from mongodb-org packages, with a key file and a login. The practice cluster's script stands in for mongosh.

export PORT=27017

# A container may not lock memory. The other parameters save time.
configure() {
  put "$1" /etc/mongodb.key -m 400 -o mongodb <<< sharedkeyfile
  on "$1" sed -i -e "s/bindIp: .*/bindIp: localhost,$1/" -e '/dbPath/a\  wiredTiger:\n    engineConfig:\n      cacheSizeGB: 0.25' /etc/mongod.conf
  on "$1" tee -a /etc/mongod.conf > /dev/null << END
security:
  keyFile: /etc/mongodb.key
replication:
  replSetName: rs0
setParameter:
  disabledSecureAllocatorDomains: "*"
  diagnosticDataCollectionEnabled: false
  shutdownTimeoutMillisForSignaledShutdown: 1000
END
  on "$1" systemctl -q enable --now mongod
  if [[ $1 == m1 ]]; then initiate; fi
}

# Without a user, the server takes these commands from localhost.
initiate() {
  PASSWORD='' await 120 admin m1 '{"replSetInitiate": {"_id": "rs0", "members": [{"_id": 1, "host": "m1"}]}}'
  PASSWORD='' await 60 admin m1 '{"createUser": "root", "pwd": "root-secret", "roles": ["root"]}'
  admin m1 '{"createUser": "upg", "pwd": "upg-secret", "roles": ["clusterMonitor", "clusterManager"]}' > /dev/null
  await 120 admin m1 '{"replSetReconfig": {"_id": "rs0", "version": 2,
    "members": [{"_id": 1, "host": "m1"}, {"_id": 2, "host": "m2"}, {"_id": 3, "host": "m3"}]}, "force": true}'
  printf '%s\n' 'user: upg' 'password: upg-secret' > values.yml
}

inventory() { printf '%s\n' '[mongodb]' "$(hosts)"; }

# admin NODE COMMAND: prints the reply, and fails unless it is a success.
admin() {
  local replies
  replies=$(on "$1" env UPG_USER=root "UPG_PASSWORD=${PASSWORD-root-secret}" "UPG_COMMANDS={\"reply\": $2}" mongosh "mongodb://localhost:$PORT/")
  echo "${replies#*\"reply\":}"
  [[ $replies == *'"reply":'*'"ok":1'* ]]
}

leads() { [[ $(admin "$1" '{"hello": 1}') == *'"isWritablePrimary":true'* ]]; }

is_healthy() {
  local status
  status=$(admin m1 '{"replSetGetStatus": 1}')
  [[ $status == *PRIMARY* && $status == *SECONDARY*SECONDARY* && ${status#*\"members\"} == *'"syncSourceHost":"m'*'"syncSourceHost":"m'* ]]
}

# With this, MongoDB 8.0 starts on any kernel.
disable_cpu_caches() { override "$1" mongod Environment=GLIBC_TUNABLES=glibc.pthread.rseq=1; }
