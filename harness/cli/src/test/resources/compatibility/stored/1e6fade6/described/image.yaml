name: stored-image
port: 6379
settings: {tag: 7}
image: redis:{{set.tag}}
arguments: [--bind, "{{host}}", --port, 6379]
client: {protocol: redis}
claims: {registers: sequential, failover: 15s}
