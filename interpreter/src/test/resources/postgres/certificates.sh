#!/bin/sh
# Creates the certificates and keys for logins.txt in the current directory.
set -eu
umask 077

ec_key() { openssl ecparam -genkey -name prime256v1 -out "$1.key"; }

# issue NAME COMMON_NAME CA EXTENSION
issue() {
  [ -e "$1.key" ] || ec_key "$1"
  openssl req -config /dev/null -x509 -key "$1.key" -subj "/CN=$2" -CA "$3.crt" -CAkey "$3.key" -addext "$4" -out "$1.crt"
}

for ca in ca other-ca; do
  ec_key $ca
  openssl req -x509 -key $ca.key -subj /CN=$ca -out $ca.crt
done
issue server common.test ca 'subjectAltName=DNS:localhost,DNS:*.db.test,IP:::1'
issue intermediate intermediate ca basicConstraints=critical,CA:TRUE
issue chained certified intermediate basicConstraints=CA:FALSE
cat intermediate.crt >> chained.crt
openssl genrsa -traditional -out rsa.key 2048
openssl genpkey -algorithm ed25519 -out ed25519.key
for client in rsa ec ed25519; do issue $client certified ca basicConstraints=CA:FALSE; done
openssl pkcs8 -topk8 -in rsa.key -nocrypt -out pkcs8.key
openssl pkcs8 -topk8 -in rsa.key -passout pass:s3cret -out encrypted.key
openssl rsa -in rsa.key -traditional -aes256 -passout pass:s3cret -out legacy.key

printf '[ca]\ndefault_ca=ca\ndatabase=index\ndefault_md=sha256\ndefault_crl_days=1\ncertificate=ca.crt\nprivate_key=ca.key\n' > ca.conf
: > index
openssl ca -config ca.conf -gencrl -out empty.crl
openssl ca -config ca.conf -revoke server.crt
openssl ca -config ca.conf -gencrl -out revoked.crl
