# The server starts, and the hooks succeed, only if the placeholders keep their meaning.
name: stored
version: echo {{set.version}}
programs: [python3]
port: 7000
settings:
  mode: [strong, weak]
  version: 4.5.6
lists:
  peers: "{{number}}@{{name}}"
  others: {each: "{{host}}", separator: " ", self: false}
environment:
  MODE: "{{set.mode}}"
  THREADS: 2
files:
  conf/node.txt: |
    {{name}} {{index}} {{nodes}} {{joined}} {{list.peers}} [{{list.others}}] \{{port}}
command: >
  test "$MODE $THREADS $ASSAY_SET_MODE" = "strong 2 strong" &&
  grep -qxF 'n1 0 1 false 1@n1 [] \{{port}}' {{folder}}/conf/node.txt &&
  test {{addresses}} = '{{host}}:{{port}}' && test -d {{data}} &&
  exec python3 {{here}}/server.py >>{{log}}
hooks:
  init: {run: "touch {{folder}}/initialized", timeout: 1m}
  ready: test -f {{folder}}/initialized
  leader: test $(({{number}} + 1)) = 2
  members: echo n1
  leave: &change echo {{member.name}} {{member.address}}
  join: *change
client:
  program: exec python3 client.py
  follows: leader
claims:
  registers: linearizable
  transactions: serializable
  failover: none
  recovery: 60s
  keeps-data: false
  checked-files: wal/*.log
defaults:
  workloads: [total-queue]
  faults: [none]
  nodes: 1
  concurrency: 2
  rate: 100
  time-limit: 2000ms
