# yaml-language-server: $schema=../../../docs/schema/description.json
name: spring-redis
version: echo Spring Integration {{set.release}}
subject: client
programs: [java, redis-server]
port: 6379
settings:
  release: 7.2.1  # after ../prepare spring-redis RELEASE
  type: [PUB_SUB_LOCK, SPIN_LOCK]  # how a waiter learns of a release
command: >
  exec redis-server --bind {{host}} --port {{port}} --dir {{data}} --protected-mode no
  --appendonly yes --appendfsync always --save ''
client:
  program: >
    exec java -Xmx96m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    -cp "lib/$ASSAY_SET_RELEASE/*:lib/$ASSAY_SET_RELEASE" SpringLock
claims:
  lease: 3s
  lease-clock: wall  # Redis expires keys by its wall clock
  loss-noticed-within: never  # only unlock() reports a lost lock
  failover: none
  recovery: 40s  # Lettuce waits up to 30 s between its attempts to reconnect
defaults: {nodes: 1, concurrency: 3, workloads: [lock]}
