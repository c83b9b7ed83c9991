# yaml-language-server: $schema=../../../docs/schema/description.json
name: etcd-concurrency
system: etcd
set: {auto-compaction-mode: periodic, auto-compaction-retention: 1s}
client:
  program: exec lib/client
claims:
  lease: 3s
  # As etcd's manual says, a session may outlive its lease. Without this claim, a search shows how.
  loss-noticed-within: never
  recovery: 20s
defaults:
  concurrency: 4
  workloads: [lock, election, rw-lock, discovery, cache]
