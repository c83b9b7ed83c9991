# Describes server.py. Replace server.py with your server, and adapt client.py.
name: my-server
version: python3 --version
programs: [python3]
port: 7000                  # each node has its own address, so any port will do
settings:
  mode: [strong, weak]      # --set mode=weak lets any node answer reads, a bug that Assay finds
lists:
  peers: "{{host}}:7000"
command: exec python3 server.py {{host}} {{port}} {{data}} {{list.peers}}
hooks:
  # init: the command that bootstraps the cluster, if it needs one
  leader: test {{number}} = 1
client:
  program: python3 client.py
  follows: leader           # only the leader serves requests
claims:
  registers: linearizable
  failover: none            # the leader is fixed; for a replicated server, give a time such as 10s
  recovery: 30s
defaults:
  workloads: [register]
  faults: [kill, pause]
  concurrency: 6
