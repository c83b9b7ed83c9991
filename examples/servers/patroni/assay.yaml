# yaml-language-server: $schema=../../../docs/schema/description.json
name: patroni
version: patroni --version
programs: [patroni]
port: 5432
user: postgres
groups: {etcd: {system: etcd, nodes: 3, side: true, set: {enable-v2: true}}}
settings: {mode: [strong, weak], api: [etcd, etcd3], repair: [true, false]}  # see the README
files:
  patroni.yaml: |
    scope: assay
    name: {{name}}
    {{set.api}}: {hosts: "{{etcd.addresses}}", use_proxies: true}
    restapi: {listen: "{{host}}:8008", connect_address: "{{host}}:8008"}
    modes: [&strong {synchronous_mode: true, synchronous_mode_strict: true}, &weak {}]
    bootstrap:
      dcs: {ttl: 8, loop_wait: 1, retry_timeout: 3, <<: *{{set.mode}}}
      initdb: [data-checksums, wal-segsize: "1"]  # less for pg_rewind to copy
    postgresql:
      listen: {{address}}
      connect_address: {{address}}
      data_dir: "{{data}}/postgres"
      use_pg_rewind: true
      basebackup: {checkpoint: fast}
      authentication: {superuser: {username: postgres}, replication: {username: replicator}}
      pg_hba: [host all all samenet trust, host replication all samenet trust]
      parameters: {unix_socket_directories: "", shared_buffers: 16MB, deadlock_timeout: 20ms}
  rewind.sh: |  # moves the data aside, so that Patroni clones the primary if a rewind does not finish
    #!/bin/sh -e
    [ "$1" != --help ] || exit 0
    cd "${ASSAY_DATA:?}"; rm -rf aside; mv postgres aside
    "$(pg_config --bindir)/pg_rewind" "$@" -D aside && mv aside postgres
command: |
  if {{set.repair}}; then install -D {{folder}}/rewind.sh {{folder}}/bin/pg_rewind; fi
  if {{set.repair}} && [ ! -s {{data}}/postgres/global/pg_control ]; then rm -rf {{data}}/postgres; fi  # an unfinished clone
  PATH={{folder}}/bin:$(pg_config --bindir):$PATH exec patroni {{folder}}/patroni.yaml
client: {protocol: postgres, follows: leader, options: {confirm-reads: true}}
claims: {failover: 30s, recovery: 90s}  # the leader's lease expires, then the new primary needs a synchronous standby
defaults: {workloads: [register, set], faults: [partition, kill, pause, "etcd:partition", "etcd:kill"], steady-partitions: true}
