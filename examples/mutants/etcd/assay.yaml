name: etcd-raft
port: 7000
lists:
  peers: "http://{{host}}:7001"
command: exec ./server {{number}} {{data}} {{address}} {{list.peers}}
client:
  program: exec python3 ../client.py large
  follows: node
claims:
  power-loss: true
  # An election starts after 200 to 400 ms, but rafthttp takes up to 5 s to drop a dead stream and 1 s to dial.
  failover: 8s
  # Snapshots are sent without a timeout, so they can wait for TCP's retransmission after a partition.
  recovery: 30s
  invariants:
    one-leader-per: term
    monotonic: [commit, applied]
    monotonic-across-restarts: [term]
    same-at: {applied: digest, last: log}  # State Machine Safety, and Log Matching
    catches-up: applied
defaults:
  nodes: 3
  workloads: [register]
  rate: 200
