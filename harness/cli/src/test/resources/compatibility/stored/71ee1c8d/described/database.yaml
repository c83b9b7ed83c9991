name: database
port: 5432
user: postgres
command: exec postgres -D {{data}}
client:
  protocol: postgres
  follows: leader
  options: {user: postgres, password: secret}
groups:
  etcd: {system: etcd, side: true, set: {election-timeout: 1000}}
