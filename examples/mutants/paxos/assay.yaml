name: paxos
port: 7000
lists:
  members: "{{host}}"
command: exec ./server {{data}} {{number}} {{port}} {{list.members}}
client:
  program: exec python3 ../client.py
claims:
  power-loss: true
  file-system: posix
  # A follower campaigns within 1 s. A candidate that lags or is preempted can waste another timeout or two, and a
  # request that was waiting fails after 2 s.
  failover: 5s
  # Nodes keep no connections and never back off, so recovery takes one election and a catch-up.
  recovery: 10s
defaults:
  workloads: [register]
  rate: 200
