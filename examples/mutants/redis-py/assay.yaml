name: redis-py-locks
version: echo redis-py 4.3.4
subject: client
programs: [redis-server, python3]
port: 6379
# The server syncs every write, so a restart keeps the locks.
command: >
  exec redis-server --port {{port}} --bind {{host}} --dir {{data}} --protected-mode no
  --appendonly yes --appendfsync always --save ''
client:
  program: exec ./client
claims:
  lease: 2s
  loss-noticed-within: 1s
  lease-clock: wall  # the server's
  failover: none
  recovery: 5s
defaults:
  nodes: 1
  workloads: [lock]
