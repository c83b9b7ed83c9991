# yaml-language-server: $schema=../../docs/schema/description.json
name: maelstrom-node
programs: [python3]
port: 7000
settings:
  node: python3 node.py  # the command of your node, which runs in this folder
lists:
  hosts: "{{name}}={{host}}"
command: exec python3 bridge.py {{name}} {{list.hosts}} {{set.node}}
client: {program: exec python3 client.py, follows: leader}
# Maelstrom's nodes keep their state in memory, since it kills them only with --nemesis kill.
claims: {restarts: false, keeps-data: false, power-loss: false, failover: none}
defaults:
  workloads: [register]
  faults: [partition, partition-one, pause]
  concurrency: 6
  rate: 30
