# yaml-language-server: $schema=../../../docs/schema/description.json
name: ratis
version: basename lib/ratis-common-*.jar .jar
programs: [java, python3]
port: 7000
settings:
  mode: [strong, weak]  # linearizable reads, or stale reads
lists:
  peers: "{{host}}:6000"
files:
  ratis.properties: |
    raft.server.storage.dir={{data}}
    raft.grpc.server.port=6000
    raft.server.read.option=LINEARIZABLE
    raft.server.rpc.timeout.min=1s
    raft.server.rpc.timeout.max=2s
command: >
  exec java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp 'lib/*:lib'
  Node {{folder}}/ratis.properties {{host}} {{port}} {{set.mode}} {{list.peers}}
client:
  program: python3 client.py
  follows: leader
claims:
  failover: 15s
  recovery: 90s
defaults:
  workloads: [register]
  faults: [partition, kill, pause]
  concurrency: 6
  rate: 30
