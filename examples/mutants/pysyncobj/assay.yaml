name: pysyncobj
version: echo PySyncObj 0.3.11
programs: [python3]
port: 7000
lists:
  others: {each: "{{host}}:7001", separator: " ", self: false}
command: exec ./server {{data}} {{address}} {{host}}:7001 $ASSAY_LIST_OTHERS
client:
  program: exec python3 ../client.py follow
  follows: leader
claims:
  power-loss: true  # server.py syncs; the library alone does not
  # An election takes up to 800 ms, and split votes can waste several. A silent connection is replaced after 2 s.
  failover: 5s
  # A leader searches a follower's log for the last matching entry at one entry per heartbeat.
  recovery: 20s
defaults:
  nodes: 3
  workloads: [register]
  rate: 200
