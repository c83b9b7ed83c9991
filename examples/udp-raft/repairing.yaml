# yaml-language-server: $schema=../../docs/schema/description.json
# A node that starts with an empty disk repairs itself before it votes, and clients retry their requests.
name: udp-raft-repairing
port: 7000
settings:
  bug: [none, empty-vote, forgotten-repair, late-request]
lists:
  hosts: {each: "{{host}}", separator: " "}
command: DISTRUST=empty exec ./server {{data}} append {{set.bug}} {{index}} $ASSAY_LIST_HOSTS
client:
  program: exec python3 retrying.py
claims:
  power-loss: true
  disk-wipe: true
  failover: 5s
  recovery: 20s
  invariants: {catches-up: applied}
defaults:
  workloads: [register]
  rate: 200
