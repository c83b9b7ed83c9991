# Sourced. A certificate authority, certificates for `localhost` and a client, a password, and
# `serve`, which starts a server that ends with this shell.
set -eu
read -r -a ports <<<"$PORTS"
pids=()
trap 'kill -9 "${pids[@]}" 2>/dev/null || true' EXIT

authority() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -keyout "$1.key" -out "$1.pem"
}

certify() {
  openssl req -x509 -key "$1.key" -subj "/CN=$1" -CA ca.pem -CAkey ca.key -out "$1.pem" \
    -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:localhost
}

{
  authority ca
  authority other
  openssl ecparam -name prime256v1 -genkey -out server.key
  openssl ecparam -name prime256v1 -genkey -out ec.key
  openssl genrsa -traditional -out rsa.key 2048
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out pkcs8.key
  for name in server ec rsa pkcs8; do certify $name; done
} >openssl.log 2>&1
echo "$SECRET" >password
echo "not-$SECRET" >wrong

# serve PORT COMMAND...
serve() {
  "${@:2}" >>server.log 2>&1 &
  pids+=($!)
  disown
  timeout 30 bash -c "until (: </dev/tcp/127.0.0.1/$1) 2>/dev/null; do sleep 0.1; done"
}

# try SYSTEM KEY: a valid run with TLS and a password, then three runs that must not start.
try() {
  local run=(assay run --system "$1" --faults none --time-limit 1s --concurrency 2 --connect user=tester
    --connect "cert=$2.pem" --connect "key=$2.key")
  local at=(--endpoints "localhost:${ports[0]}")
  "${run[@]}" "${at[@]}" --connect ca=ca.pem --connect password-file=password
  "${run[@]}" "${at[@]}" --connect ca=ca.pem --connect password-file=wrong || echo "password: $?"
  "${run[@]}" "${at[@]}" --connect ca=other.pem --connect password-file=password || echo "authority: $?"
  "${run[@]}" --endpoints "127.0.0.1:${ports[0]}" --connect ca=ca.pem --connect password-file=password ||
    echo "host: $?"
}

secured_etcd() {
  local url=https://localhost:${ports[0]}
  serve "${ports[0]}" etcd --listen-client-urls "$url" --advertise-client-urls "$url" \
    --listen-peer-urls "http://127.0.0.1:${ports[1]}" --cert-file server.pem --key-file server.key \
    --client-cert-auth --trusted-ca-file ca.pem
  auth() { curl -fsS --noproxy '*' --cacert ca.pem --cert rsa.pem --key rsa.key "$url/v3/auth/$1" -d "{${2:-}}" >>server.log; }
  for name in root tester; do
    auth user/add "\"name\":\"$name\",\"password\":\"$SECRET\""
    auth role/add "\"name\":\"$name\""
    auth user/grant "\"user\":\"$name\",\"role\":\"$name\""
  done
  # The prefix /assay.
  auth role/grant '"name":"tester","perm":{"permType":"READWRITE","key":"L2Fzc2F5","range_end":"L2Fzc2F6"}'
  auth enable
  try etcd rsa
}

secured_nats() {
  serve "${ports[0]}" "$(PATH=$PATH:/usr/sbin command -v nats-server)" -a 127.0.0.1 -p "${ports[0]}" -js -sd data \
    --user tester --pass "$SECRET" --tlsverify --tlscert server.pem --tlskey server.key --tlscacert ca.pem
  try nats ec
}

secured_redis() {
  serve "${ports[0]}" redis-server --bind 127.0.0.1 --port 0 --tls-port "${ports[0]}" --save '' \
    --tls-cert-file server.pem --tls-key-file server.key --tls-ca-cert-file ca.pem \
    --user default off --user tester on ">$SECRET" '~*' +@all
  try redis pkcs8
  assay run --system redis --endpoints "localhost:${ports[0]}" --connect cert=ec.pem --connect key=pkcs8.key 2>&1 |
    grep 'key does not match'
}
