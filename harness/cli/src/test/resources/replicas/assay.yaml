name: replicas
port: 7000
settings:
  variant: [correct, stuck, needs-all]
lists:
  nodes: {each: "{{host}}", separator: " "}
command: exec python3 -S server.py {{set.variant}} {{data}} {{host}} $ASSAY_LIST_NODES
client:
  program: exec python3 -S server.py client
claims:
  failover: 1s
  recovery: 4s
  invariants: {catches-up: applied}
defaults:
  workloads: [register]
