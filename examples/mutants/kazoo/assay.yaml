name: kazoo-locks
version: echo kazoo 2.8.0
subject: client
programs: [java, python3]
port: 2181
files:
  zoo.cfg: |
    tickTime=200
    clientPort={{port}}
    dataDir={{data}}
    preAllocSize=1024
    maxClientCnxns=0
    admin.enableServer=false
command: exec ./server {{folder}}/zoo.cfg
client:
  program: exec ./client
claims:
  lease: 2s
  loss-noticed-within: 1s
  failover: none
  recovery: 10s
defaults:
  nodes: 1
  workloads: [lock]
