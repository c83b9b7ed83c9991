# Tests the lock library that client.py calls. The server is a stock Redis, which Assay trusts.
name: my-lock
system: redis
programs: [python3]
settings:
  bug: [none, blind-release]  # leases.py reads this; remove it with that file
client:
  program: exec python3 -B client.py
claims:
  lease: 2s  # as in client.py
  loss-noticed-within: 1s  # how long after its lease a holder may still answer "alive"
  lease-clock: wall  # Redis expires keys by its wall clock
  recovery: 5s
defaults:
  concurrency: 4
  workloads: [lock, election]
