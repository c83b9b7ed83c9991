name: chain
port: 7000
lists:
  members: "{{host}}"
command: exec ./server {{data}} {{number}} {{port}} 7001 {{list.members}}
client:
  program: exec python3 ../client.py
claims:
  power-loss: true
  # Suspicion takes 600 ms, and a proposer waits up to 520 ms. A campaign that fails costs up to 1.8 s, the old tail's
  # lease 900 ms, and a request that went to the lost node 1.5 s.
  failover: 6s
  # The same, after up to 1 s to redial, and with a second configuration that adds the returning nodes.
  recovery: 10s
defaults:
  workloads: [register]
  rate: 200
