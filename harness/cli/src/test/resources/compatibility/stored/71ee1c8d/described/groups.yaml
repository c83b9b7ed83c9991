# The main group starts only if the placeholders of the other groups keep their meaning.
name: grouped
port: 7000
settings:
  mode: weak
lists:
  caches: {group: cache, each: "{{name}}@{{address}}"}
command: >
  test "{{cache.nodes}} {{cache.port}} {{store.nodes}}" = "2 7001 1" &&
  test {{store.addresses}} = {{store.hosts}}:7002 &&
  echo {{list.caches}} | grep -qx 'cache-1@[0-9.]*:7001,cache-2@[0-9.]*:7001' &&
  exec python3 server.py
hooks:
  outage: "true"
client: {program: exec python3 client.py}
claims: {failover: none, keeps-data: false, power-loss: false, isolated-log-writes: true}
defaults: {nodes: 1, concurrency: 2, rate: 10, steady-partitions: false}
groups:
  store: {file: store.yaml, side: true, set: {mode: "{{set.mode}}"}}
  cache:
    nodes: 2
    port: 7001
    command: exec python3 server.py
