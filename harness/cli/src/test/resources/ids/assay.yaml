name: ids
programs: [python3]
port: 7000
settings:
  bug: [none, unsynced, forgetful]
command: exec python3 -S server.py {{host}} {{port}} {{data}} {{set.bug}}
client:
  program: exec python3 -S client.py
claims: {failover: none, power-loss: true}
defaults: {nodes: 1}
