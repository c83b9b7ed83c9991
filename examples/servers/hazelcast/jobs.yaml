# yaml-language-server: $schema=../../../docs/schema/description.json
# The members of assay.yaml, with Hazelcast's own client.
name: hazelcast-jobs
version: basename lib/hazelcast-*.jar .jar
programs: [java]
port: 5701
command: >
  exec java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp 'lib:lib/*'
  -Dhost={{host}} -Dhosts={{list.hosts}} -Dnodes={{nodes}}
  Node hazelcast.yaml {{host}} 7000 strong
lists:
  hosts: "{{host}}:5701"
hooks:
  ready: bash -c 'exec 3<>/dev/tcp/$ASSAY_HOST/7000 && echo read ready >&3 && head -n 1 <&3' | grep ^ok
client:
  program: exec java -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp 'lib:lib/*' Jobs
  follows: leader  # after a lost connection, the client may use any member
claims:
  lease: 4s  # a CP session, as in hazelcast.yaml
  loss-noticed-within: never
  lease-clock: wall
  keeps-data: false
  failover: 15s
  recovery: 90s
defaults:
  workloads: [lock-fenced, election, semaphore, discovery, cache]
  faults: [client-pause, client-kill]
  concurrency: 3
