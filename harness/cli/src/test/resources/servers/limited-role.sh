# Sourced. An etcd whose user `writer` may use only the prefix /assay, and `reader` only read it.
set -eu
read -r -a ports <<<"$PORTS"
url=http://127.0.0.1:${ports[0]}
etcd --listen-client-urls "$url" --advertise-client-urls "$url" \
  --listen-peer-urls "http://127.0.0.1:${ports[1]}" >server.log 2>&1 &
trap 'kill -9 $!' EXIT
disown
post() { curl -fsS --noproxy '*' "$url/v3/$1" -d "{${2:-}}" >>server.log; }
for _ in $(seq 300); do post kv/range '"key":"AA=="' 2>/dev/null && break || sleep 0.1; done

for name in root writer reader; do
  post auth/user/add "\"name\":\"$name\",\"password\":\"$SECRET\""
  post auth/role/add "\"name\":\"$name\""
  post auth/user/grant "\"user\":\"$name\",\"role\":\"$name\""
done
prefix="\"key\":\"$(printf /assay | base64)\",\"range_end\":\"$(printf /assaz | base64)\""
post auth/role/grant "\"name\":\"writer\",\"perm\":{\"permType\":\"READWRITE\",$prefix}"
post auth/role/grant "\"name\":\"reader\",\"perm\":{\"permType\":\"READ\",$prefix}"
post auth/enable
echo "$SECRET" >password

run=(assay run --system etcd --endpoints "127.0.0.1:${ports[0]}" --connect password-file=password
  --faults none --time-limit 3s --concurrency 2)
"${run[@]}" --connect user=reader || echo "reader: $?"
"${run[@]}" --connect user=writer --workload sequence,watch
