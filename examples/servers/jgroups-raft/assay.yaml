# yaml-language-server: $schema=../../../docs/schema/description.json
name: jgroups-raft
version: basename lib/jgroups-raft-*.jar .jar
programs: [java, python3]
port: 7000
settings:
  mode: [strong, weak]  # reads through the log, or from the local state machine
  log: 1000000          # the bytes of entries after which a member takes a snapshot
lists:
  names: "{{name}}"
  hosts: "{{host}}[7800]"
command: >
  exec java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp 'lib:lib/*'
  -Djava.net.preferIPv4Stack=true Node stack.xml {{host}} {{port}} {{set.mode}}
client:
  program: python3 client.py
claims:
  # If the survivors are in different views: 4 s to suspect a member, then up to two merge rounds of
  # 13 s each (3 s to announce a view, 4.8 s between checks, and GMS's merge timeout of 5 s).
  failover: 30s
  recovery: 60s
defaults:
  workloads: [register]
  faults: [partition, kill, pause]
  concurrency: 6
  rate: 30
