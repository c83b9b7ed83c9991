# Tests the lock library that client.py calls. The server is a stock Redis, which Assay trusts.
name: my-lock
subject: client
programs: [redis-server, python3]
port: 6379
settings:
  bug: [none, blind-release]  # leases.py reads this; remove it with that file
# The server syncs every write, so a restart keeps the locks.
command: >
  exec redis-server --bind {{host}} --port {{port}} --dir {{data}} --protected-mode no
  --appendonly yes --appendfsync always --save ''
client:
  program: exec python3 -B client.py
claims:
  lease: 2s  # as in client.py
  loss-noticed-within: 1s  # how long after its lease a holder may still answer "alive"
  lease-clock: wall  # Redis expires keys by its wall clock
  failover: none
  recovery: 5s
defaults:
  nodes: 1
  concurrency: 4
  workloads: [lock, election]
