# yaml-language-server: $schema=../../../docs/schema/description.json
name: etcd
version: etcd --version
programs: [etcd]
port: 2379
lists:
  members: "{{name}}=http://{{host}}:2380"
environment:
  ETCD_UNSUPPORTED_ARCH: arm64  # etcd 3.4 needs this on ARM; elsewhere it has no effect
command: >
  exec etcd --name {{name}} --data-dir {{data}} --initial-cluster {{list.members}}
  --listen-client-urls http://{{address}} --advertise-client-urls http://{{address}}
  --listen-peer-urls http://{{host}}:2380 --initial-advertise-peer-urls http://{{host}}:2380
  --heartbeat-interval 50 --election-timeout 500 --logger zap
client:
  protocol: etcd
claims:
  failover: 5s
  recovery: 20s
  invariants: {catches-up: applied}
defaults:
  faults: [partition, kill, pause]
