name: front
port: 7000
user: daemon
files: {conf/store: "storewithalongname-1:{{storewithalongname.port}}"}
command: exec /usr/bin/python3 -IS tiers.py front
groups:
  storewithalongname:  # longer than the name of a network device
    nodes: 1
    side: true
    port: 7001
    user: nobody
    command: exec /usr/bin/python3 -IS tiers.py store
client: {program: /usr/bin/python3 -IS tiers.py client}
claims: {failover: none, recovery: 2m}
