# A correct replicated service with every job, unless it is set to make a mistake.
# Build it with: cc -O1 -static -o service *.c
name: matrix
port: 7000
settings:
  mistake:
    - none
    - no-replication    # each node is a cluster of its own
    - no-quorum         # the leader commits alone
    - no-sync
    - no-recovery       # a restarted node ignores its journal
    - no-failover       # only the first node campaigns
    - no-deduplication  # a retried request takes effect again
    - no-rollback
    - wrong-assertion   # a node asserts that it never restarts
    - stale-reads       # every node reads its own copy
    - deposed-leader    # a leader that is cut off stays in office, and reads its own copy
    - frozen-watch      # a watch or a cache stops after its first value
    - no-renewal
    - no-expiry
    - deposed-holder    # a holder never learns that its lease has ended
    - exits-in-hold     # the client exits after half a lease
    - hangs-in-hold
  job: all              # or one of those in client.c
  release: 2            # only there to be upgraded
  transport: [tcp, udp]
  # For how many milliseconds a holder trusts a renewal. 800 allows for drift; above 1000 it notices a loss late.
  trust: 800
lists:
  hosts: "{{host}}"
command: exec ./service server {{set.release}}
hooks:
  members: exec ./service members
  leave: exec ./service leave {{member.index}}
  join: {run: "exec ./service join {{member.index}}", after-start: true}
actions:
  compact: exec ./service compact
  step-down: {run: exec ./service step-down, node: leader}
client:
  program: exec ./service client
# The tests append further claims, so these come last.
claims:
  power-loss: true
  file-system: posix
  clock-drift: 10%
  failover: 4s
  recovery: 5s
  lease: 1s
  loss-noticed-within: 1s
