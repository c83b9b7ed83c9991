# yaml-language-server: $schema=../../../docs/schema/description.json
name: postgres
version: pg_config --version
programs: [pg_config]
port: 5432
user: postgres
settings:
  isolation: [serializable, repeatable-read, read-committed]
  synchronous-commit: ["on", "off"]
command: |
  PATH=$(pg_config --bindir):$PATH; export PGDATA={{data}}/postgres
  if [ ! -d "$PGDATA" ]; then  # a crash must not leave a half-initialised folder under that name
    rm -rf "$PGDATA.new"
    initdb -U postgres -A trust "$PGDATA.new" && mv "$PGDATA.new" "$PGDATA" && sync {{data}} || exit
  fi
  rm -f "$PGDATA/postmaster.pid"
  exec postgres -h {{host}} -k '' -c hba_file={{folder}}/hba.conf -c deadlock_timeout=20ms \
    -c synchronous_commit={{set.synchronous-commit}} -c log_min_messages=log
files:
  hba.conf: host all all samenet trust
client:
  protocol: postgres
  options: {isolation: "{{set.isolation}}"}
claims: {transactions: serializable, failover: none}
defaults: {nodes: 1, workloads: [list-append], faults: [isolate-clients, kill, pause], rate: 500}
