# yaml-language-server: $schema=../../../docs/schema/description.json
name: redisson
version: echo Redisson {{set.release}}
system: redis
settings:
  release: 4.9.0  # after ../prepare redisson RELEASE
  type: [plain, fair]  # getLock or getFairLock
client:
  class: RedissonRecipes
  class-path: lib/{{set.release}}/*
claims:
  lease: 3s
  lease-clock: wall  # Redis expires keys by its wall clock
  loss-noticed-within: never  # only unlock() reports a lost lock
  handover: 500ms
  recovery: 20s
defaults:
  workloads: [lock, rw-lock]
