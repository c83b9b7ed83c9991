# yaml-language-server: $schema=../../../docs/schema/description.json
name: zookeeper
version: java -cp {{set.lib}}/'*' org.apache.zookeeper.version.VersionInfoMain
programs: [java]
port: 2181
settings:
  lib: ../../../target/dist/servers/zookeeper  # the lib folder of a ZooKeeper release
lists:
  servers: {each: "server.{{number}}={{host}}:2888:3888", separator: "\n"}
files:
  data/myid: "{{number}}"
  zoo.cfg: |
    dataDir={{data}}
    clientPort={{port}}
    tickTime=200
    initLimit=15
    syncLimit=5
    maxSessionTimeout=60000
    maxClientCnxns=0
    admin.enableServer=false
    {{list.servers}}
command: >
  exec java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp {{set.lib}}/'*'
  org.apache.zookeeper.server.quorum.QuorumPeerMain {{folder}}/zoo.cfg
client:
  protocol: zookeeper
claims:
  registers: sequential  # sync is not a quorum operation, so reads may be stale (ZOOKEEPER-1675)
  failover: 20s
  invariants: {catches-up: zxid}
defaults:
  workloads: [register-local]
  faults: [partition, kill, pause]
