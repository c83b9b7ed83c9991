name: gateway
programs: [etcd, id]
port: 23790
user: daemon
groups:
  etcd: {system: etcd, nodes: 2, side: true, user: nobody}
environment: {ETCD_UNSUPPORTED_ARCH: arm64}
command: >
  id -u >{{data}}/uid && id -u &&
  exec etcd gateway start --endpoints {{etcd.addresses}} --listen-addr {{address}} --retry-delay 1s
hooks: {leader: "true"}
client: {protocol: etcd}
claims: {failover: none, recovery: 2m}
