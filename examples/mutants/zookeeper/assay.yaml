name: zookeeper-locks
version: echo ZooKeeper 3.9.5
programs: [java, python3]
port: 2181
lists:
  servers: {each: "server.{{number}}={{host}}:2888:3888", separator: "\n"}
files:
  data/myid: "{{number}}"
  # A node without a quorum drops its clients after syncLimit ticks, before their sessions can expire elsewhere.
  zoo.cfg: |
    dataDir={{data}}
    clientPort={{port}}
    tickTime=200
    initLimit=40
    syncLimit=5
    maxClientCnxns=0
    preAllocSize=1024
    admin.enableServer=false
    {{list.servers}}
command: exec ./server {{folder}}/zoo.cfg
client:
  program: exec ./client
claims:
  lease: 2s
  loss-noticed-within: 1s
  failover: 15s  # a leader that dies during an election can cost initLimit ticks
  recovery: 15s
  power-loss: false  # a finding must come from the mutant, and not from ZooKeeper's own bugs of disks
defaults:
  nodes: 3
  workloads: [lock]
