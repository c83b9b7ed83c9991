name: locks
subject: client
port: 7000
command: exec python3 -S server.py 1.0
client: {program: exec python3 -S client.py 1.0 correct}
claims: {lease: 1000ms, recovery: 3s, failover: none}
defaults: {nodes: 1, concurrency: 3, workloads: [lock]}
