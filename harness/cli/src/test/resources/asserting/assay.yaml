# Before each start of the store, a program evaluates assertions. With the bug, one fails at a restart.
name: asserting
port: 7000
settings:
  variant: [correct, forgets]
lists:
  nodes: {each: "{{host}}:7000", separator: " "}
command: >-
  PROGRAM {{set.variant}} $(test -e $ASSAY_DATA/ran && echo restarted || echo new) && touch $ASSAY_DATA/ran &&
  exec python3 -S server.py correct {{host}}:7000 $ASSAY_LIST_NODES
client:
  program: exec python3 -S client.py
claims:
  keeps-data: false
  recovery: 20s
defaults:
  workloads: [register]
