# yaml-language-server: $schema=../../../docs/schema/description.json
name: mysql
version: mysqld --version | sed 's/.* Ver //'
programs: [mysqld]
port: 3306
user: nobody
settings:
  isolation: [serializable, repeatable-read, read-committed]
files:
  users.sql: |
    CREATE USER IF NOT EXISTS assay;
    GRANT ALL ON assay.* TO assay;
command: |
  set -- mysqld --no-defaults --datadir={{data}}/mysql --performance-schema=off
  if [ ! -d {{data}}/mysql ]; then  # a crash must not leave a half-initialised folder under that name
    rm -rf {{data}}/new
    "$@" --datadir={{data}}/new --initialize-insecure && mv {{data}}/new {{data}}/mysql && sync {{data}} || exit
  fi
  exec "$@" --bind-address={{host}} --socket= --mysqlx=off --skip-name-resolve --init-file={{folder}}/users.sql
client:
  protocol: mysql
  options: {user: assay, isolation: "{{set.isolation}}"}
claims: {transactions: serializable, failover: none, recovery: 60s}
defaults: {nodes: 1, workloads: [list-append], faults: [isolate-clients, kill, pause], rate: 300}
