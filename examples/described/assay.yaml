# Describes server.py. Replace server.py with your server, and adapt client.py.
name: my-server
version: python3 --version
programs: [python3]
port: 7000                  # each node has its own address, so any port will do
settings:
  mode: [strong, weak]      # --set mode=weak lets any node answer reads, a bug that Assay finds
lists:
  peers: "{{host}}"         # 10.77.0.11,10.77.0.12,10.77.0.13
command: exec python3 -S server.py {{host}} {{port}} {{data}} {{list.peers}}
# hooks: {init: the command that bootstraps the cluster, if it needs one}
actions:                    # what operators may ask of a running node; optional
  campaign: python3 -S client.py campaign {{address}}
client:
  program: exec python3 -S client.py  # -S starts faster; remove it if you import a driver
  follows: leader           # only the leader serves requests
claims:
  registers: linearizable
  failover: 10s
  recovery: 30s
  power-loss: true          # a write is synced before it is acknowledged
  invariants:               # over the values that client.py reports for "leads"; optional
    one-leader-per: term
    monotonic-across-restarts: [term]
defaults:
  workloads: [register]
  concurrency: 6
