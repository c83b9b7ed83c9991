name: raft-java
version: echo MicroRaft 0.9
programs: [java, python3, bash]
port: 7000
settings:
  snapshot-every: 300
vary:
  snapshot-every: [10, 30]
snapshot-after: 50
snapshot-log: snapshot is installed at commit index
lists:
  hosts: "{{host}}"
command: >
  exec java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+ExitOnOutOfMemoryError
  -jar target/server.jar {{data}} {{host}} {{port}} {{list.hosts}} {{joined}} {{set.snapshot-every}}
hooks:
  members: exec bash ask.sh {{host}} {{port}} members
  leave: exec bash ask.sh {{host}} {{port}} leave {{member.host}}
  join:
    run: exec bash ask.sh {{host}} {{port}} join {{member.host}}
    after-start: true
actions:
  transfer:
    run: exec bash ask.sh {{host}} {{port}} transfer {{member.host}}
    node: leader
client:
  program: exec python3 -S client.py
claims:
  power-loss: true
  # Followers notice a lost leader within 3 s, a hanging connection is replaced within 3 s, and a
  # leader repeats a lost request within 2 s.
  failover: 8s
  recovery: 20s
  invariants:
    one-leader-per: term
    monotonic-across-restarts: [term]
    same-at: {applied: digest}
    catches-up: applied
defaults:
  nodes: 3
  workloads: [register]
  rate: 200
