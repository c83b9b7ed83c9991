# yaml-language-server: $schema=../../docs/schema/description.json
name: hashicorp-raft
port: 7000
settings:
  snapshot-threshold: 300
  trailing-logs: 300
vary:
  snapshot-threshold: [10, 30]
  trailing-logs: [20, 50]
snapshot-after: 100
snapshot-log: Installed remote snapshot
lists:
  members: "{{host}}:7001"
command: >
  exec ./server -data {{data}} -listen {{address}} -self {{host}}:7001 -members {{list.members}} -joined={{joined}}
  -snapshot-threshold {{set.snapshot-threshold}} -trailing-logs {{set.trailing-logs}}
hooks:
  members: exec bash ask {{address}} members
  leave: exec bash ask {{address}} leave {{member.host}}:7001
  join: exec bash ask {{address}} join {{member.host}}:7001
actions:
  snapshot: exec bash ask {{address}} snapshot
  transfer: {run: "exec bash ask {{address}} transfer", node: leader}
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
