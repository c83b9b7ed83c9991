# yaml-language-server: $schema=../../docs/schema/description.json
# The nodes do not sync their logs, and so repair themselves at every start.
name: udp-raft-unsynced
port: 7000
settings:
  bug: [none, empty-vote]
lists:
  hosts: {each: "{{host}}", separator: " "}
command: DISTRUST=always exec ./server {{data}} append {{set.bug}} {{index}} $ASSAY_LIST_HOSTS
client:
  program: exec python3 retrying.py
claims:
  power-loss: minority
  disk-wipe: true
  disk-rollback: true
  failover: none  # a node that has restarted needs an answer from every other one
  recovery: 20s
  invariants: {catches-up: applied}
defaults:
  workloads: [register]
  rate: 200
