# yaml-language-server: $schema=../../../docs/schema/description.json
name: spring-redis
version: echo Spring Integration {{set.release}}
system: redis
settings:
  release: 7.2.1  # after ../prepare spring-redis RELEASE
  type: [PUB_SUB_LOCK, SPIN_LOCK]  # how a waiter learns of a release
client:
  class: SpringRecipes
  class-path: lib/{{set.release}}/*
claims:
  lease: 3s
  lease-clock: wall  # Redis expires keys by its wall clock
  loss-noticed-within: never  # only unlock() reports a lost lock
  handover: 500ms
  recovery: 40s  # Lettuce waits up to 30 s between its attempts to reconnect
defaults:
  workloads: [lock, election]
