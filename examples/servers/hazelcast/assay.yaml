# yaml-language-server: $schema=../../../docs/schema/description.json
name: hazelcast
version: basename lib/hazelcast-*.jar .jar
programs: [java, python3]
port: 7000
settings:
  mode: [strong, weak]  # IAtomicReference of the CP subsystem, or IMap
command: >
  exec java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp 'lib:lib/*'
  -Dhost={{host}} -Dhosts={{list.hosts}} -Dnodes={{nodes}}
  Node hazelcast.yaml {{host}} {{port}} {{set.mode}}
lists:
  hosts: "{{host}}:5701"
client:
  program: python3 client.py
claims:
  keeps-data: false  # only the Enterprise edition persists the CP subsystem
  failover: 15s
  recovery: 90s
defaults:
  workloads: [register]
  faults: [partition, kill, pause]
  concurrency: 6
  rate: 30
