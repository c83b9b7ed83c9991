name: microraft
version: echo MicroRaft 0.9
programs: [java, python3]
port: 7000
lists:
  hosts: "{{host}}"
command: exec ./server {{data}} {{host}} {{port}} 7001 {{list.hosts}}
client:
  program: exec python3 ../client.py follow
  follows: leader
claims:
  # Followers notice a lost leader within 3 s, and a leader repeats a lost request within 2 s.
  # A connection times out after 3 s, and a restarted JVM needs seconds on a busy machine.
  failover: 10s
  recovery: 60s
  power-loss: true
defaults:
  nodes: 3
  workloads: [register]
  rate: 200
