# yaml-language-server: $schema=../../../docs/schema/description.json
name: curator
version: echo Curator {{set.release}}
system: zookeeper
environment:
  JDK_JAVA_OPTIONS: -Dznode.container.checkIntervalMs=500  # removes empty parents soon
settings:
  release: 5.9.0  # after ../prepare curator RELEASE
  elector: [latch, selector]  # LeaderLatch or LeaderSelector
client:
  class: CuratorRecipes
  class-path: lib/{{set.release}}/*
claims: {lease: 3s, loss-noticed-within: 1s, handover: 500ms, recovery: 10s}
defaults:
  workloads: [lock, election, semaphore, rw-lock, discovery, cache]
