# yaml-language-server: $schema=../../../docs/schema/description.json
name: kazoo
version: PYTHONPATH=lib/{{set.release}} python3 -c 'import kazoo.version as it; print("kazoo", it.__version__)'
subject: client
programs: [java, python3]
settings:
  release: 2.10.0  # after ../prepare kazoo RELEASE; otherwise the installed one is used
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
  org.apache.zookeeper.server.ZooKeeperServerMain {{folder}}/zoo.cfg
client:
  program: PYTHONPATH=lib/$ASSAY_SET_RELEASE exec python3 client.py
claims: {lease: 2s, loss-noticed-within: 1s, failover: none, recovery: 10s}
defaults:
  nodes: 1
  concurrency: 4
  workloads: [lock, election, semaphore, rw-lock, discovery, cache]
