# yaml-language-server: $schema=../../../docs/schema/description.json
name: etcd-concurrency
version: etcd --version
subject: client
programs: [etcd]
port: 2379
lists:
  members: "{{name}}=http://{{host}}:2380"
command: >
  exec etcd --name {{name}} --data-dir {{data}} --initial-cluster {{list.members}}
  --listen-client-urls http://{{address}} --advertise-client-urls http://{{address}}
  --listen-peer-urls http://{{host}}:2380 --initial-advertise-peer-urls http://{{host}}:2380
  --heartbeat-interval 50 --election-timeout 500 --logger zap --log-level warn
  --auto-compaction-mode periodic --auto-compaction-retention 1s
client:
  program: exec lib/client
claims:
  lease: 3s
  # As etcd's manual says, a session may outlive its lease. Without this claim, a search shows how.
  loss-noticed-within: never
  failover: none
  recovery: 20s
defaults:
  nodes: 1
  concurrency: 4
  workloads: [lock, election, rw-lock, discovery, cache]
