name: unsynced
port: 7000
command: exec python3 server.py
client: {program: exec python3 client.py}
claims: {failover: none, power-loss: true}
defaults: {workloads: [register], nodes: 1, concurrency: 2, rate: 10}
