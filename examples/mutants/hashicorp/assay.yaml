# yaml-language-server: $schema=../../../docs/schema/description.json
# The description of ../../raft-library without membership changes, which the published results do not include.
name: hashicorp-raft
port: 7000
settings:
  snapshot-threshold: 300
  trailing-logs: 300
vary:
  snapshot-threshold: [10, 30]
  trailing-logs: [20, 50]
snapshot-after: 100
lists:
  members: "{{host}}:7001"
command: >
  exec ./server -data {{data}} -listen {{address}} -self {{host}}:7001 -members {{list.members}}
  -snapshot-threshold {{set.snapshot-threshold}} -trailing-logs {{set.trailing-logs}}
actions:
  snapshot: exec bash -c 'exec 3<>/dev/tcp/$0/$1; echo snapshot >&3; read -r a <&3; echo "$a"; [ "$a" = ok ]' {{host}} {{port}}
  transfer:
    run: exec bash -c 'exec 3<>/dev/tcp/$0/$1; echo transfer >&3; read -r a <&3; echo "$a"; [ "$a" = ok ]' {{host}} {{port}}
    node: leader
client:
  program: exec python3 client.py follow delete large
  follows: leader
claims:
  power-loss: true
  # A follower detects the loss within 750 ms. An election takes up to 500 ms, and split votes or broken pooled
  # connections can waste several.
  failover: 5s
  # A leader backs off from an unreachable follower for up to 10.24 s, after a request timeout of 2 s.
  recovery: 20s
  # The library installs even a snapshot that is older than its state, so `commit` and `applied` may fall.
  invariants:
    one-leader-per: term
    monotonic-across-restarts: [term]
    same-at: {applied: digest}
    catches-up: applied
defaults:
  nodes: 3
  workloads: [register]
  rate: 200
