# yaml-language-server: $schema=../../../docs/schema/description.json
name: pysyncobj
version: /usr/bin/python3 -c 'import pysyncobj.version as it; print(it.VERSION)'
port: 7000
lists:
  others: {each: "{{host}}:7001", separator: " ", self: false}
command: exec /usr/bin/python3 server.py {{data}} {{host}} $ASSAY_LIST_OTHERS
client:
  program: exec python3 client.py
claims:
  failover: 15s  # a connection is dropped after 3.5 s of silence, and retried every 5 s
  recovery: 30s
  invariants: {catches-up: commit}
defaults:
  workloads: [register]
  faults: [partition, pause]
