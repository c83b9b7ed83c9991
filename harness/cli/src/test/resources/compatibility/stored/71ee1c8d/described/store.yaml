name: store
port: 7002
settings:
  mode: [strong, weak]
command: test {{set.mode}} = weak && exec python3 server.py
client: {program: exec python3 client.py}
claims: {failover: none, keeps-data: false}
defaults: {nodes: 1}
