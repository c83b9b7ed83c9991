# yaml-language-server: $schema=../../docs/schema/description.json
name: udp-raft
port: 7000
settings:
  # lost-rename needs log=preallocate. The other bugs of the storage need log=append.
  bug: [none, lost-rename, zero-tail, failed-sync, kill-then-power-loss, unsynced-folder, wall-clock, late-datagram,
    partial-partition, late-snapshot]
  log: [append, preallocate]
lists:
  hosts: {each: "{{host}}", separator: " "}
command: exec ./server {{data}} {{set.log}} {{set.bug}} {{index}} $ASSAY_LIST_HOSTS
client:
  program: exec python3 ../mutants/client.py
claims:
  power-loss: true
  file-system: posix
  partial-partitions: true
  failover: 5s  # a leader steps down after 600 ms, and each round of an election takes up to 600 ms
  recovery: 20s
defaults:
  workloads: [register]
  rate: 200
