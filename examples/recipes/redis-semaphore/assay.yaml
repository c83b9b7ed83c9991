# yaml-language-server: $schema=../../../docs/schema/description.json
name: redis-semaphore
version: echo redis-semaphore {{set.release}}
system: redis
programs: [node]
settings:
  release: 6.0.0  # after ../prepare redis-semaphore RELEASE
client:
  program: exec node lib/{{set.release}}/client.mts
claims:
  lease: 3s
  lease-clock: wall  # Redis expires keys by its wall clock
  loss-noticed-within: reconnect  # only the reply to a renewal reports a lost lock
  handover: 500ms
  recovery: 10s
defaults:
  workloads: [lock, semaphore]
