# yaml-language-server: $schema=../../../docs/schema/description.json
name: curator
version: echo Curator {{set.release}}
subject: client
programs: [java]
settings:
  release: 5.9.0  # after ../prepare curator RELEASE
  elector: [latch, selector]  # LeaderLatch or LeaderSelector
  zookeeper: ../../../target/dist/servers/zookeeper  # the lib folder of a ZooKeeper release
port: 2181
files:
  zoo.cfg: |
    dataDir={{data}}
    clientPort={{port}}
    tickTime=200
    preAllocSize=1024
    maxClientCnxns=0
    admin.enableServer=false
command: >
  exec java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp {{set.zookeeper}}/'*'
  -Dznode.container.checkIntervalMs=500 org.apache.zookeeper.server.ZooKeeperServerMain {{folder}}/zoo.cfg
client:
  program: >
    exec java -Xmx96m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    -cp "lib/$ASSAY_SET_RELEASE/*:lib/$ASSAY_SET_RELEASE" CuratorRecipes
claims: {lease: 3s, loss-noticed-within: 1s, failover: none, recovery: 10s}
defaults:
  nodes: 1
  concurrency: 4
  workloads: [lock, election, semaphore, rw-lock, discovery, cache]
