# yaml-language-server: $schema=../../../docs/schema/description.json
name: galera
version: mariadbd --version
programs: [mariadbd, mariadb-install-db, rsync]
port: 3306
user: mysql
settings:
  flush-log: [1, 0]
  sync-wait: [7, 0]
  snapshot-isolation: ["on", "off"]
lists: {hosts: "{{host}}", folders: {each: "{{folder}}", separator: "\n"}}
files:
  position.sh: |  # prints the node's last transaction
    mariadbd --no-defaults -u "$(id -un)" --datadir="$1/data/db" --innodb-log-file-size=8M --binlog-format=row --wsrep-recover --wsrep-on \
      --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-cluster-address=gcomm:// --skip-networking --socket=s 2>&1 | sed -n 's/.*Recovered position: //p'
command: |
  set -- --no-defaults --datadir={{data}}/db --innodb-log-file-size=8M --skip-name-resolve --tmpdir={{folder}}
  if [ -d {{data}}/db ]; then set -- "$@" --wsrep-start-position="$(sh {{folder}}/position.sh {{folder}})"
  else  # a crash must not leave a half-initialised folder under that name
    rm -rf {{data}}/new
    [ {{number}} != 1 ] || touch {{data}}/bootstrap
    mariadb-install-db "$@" --datadir={{data}}/new >/dev/null && mv {{data}}/new {{data}}/db && sync {{data}} || exit
  fi
  if rm {{data}}/bootstrap; then set -- "$@" --wsrep-new-cluster; sed -i '/^safe_to/s/0/1/' {{data}}/db/grastate.dat; fi 2>/dev/null
  exec mariadbd "$@" --bind-address={{host}} --socket=s --skip-grant-tables --binlog-format=row --innodb-autoinc-lock-mode=2 \
    --innodb-flush-log-at-trx-commit={{set.flush-log}} --innodb-snapshot-isolation={{set.snapshot-isolation}} \
    --wsrep-on --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-sync-wait={{set.sync-wait}} \
    --wsrep-cluster-address=gcomm://{{list.hosts}} --wsrep-node-address={{host}} --wsrep-node-name={{name}} \
    --wsrep-provider-options='gcache.size=32M;evs.suspect_timeout=PT3S;pc.wait_prim_timeout=PT10M'
hooks:
  outage: |  # the most advanced node founds the cluster again
    echo {{list.folders}} | while read -r node; do
      rm -f "$node/data/db/gvwstate.dat"; echo "$(sh "$node/position.sh" "$node" | cut -d: -f2) $node"
      chown -R --reference="$node/data/db" "$node/data/db"
    done | sort -n | tail -1 | { read -r last node; echo "$last"; touch "${node:?no position}/data/bootstrap"; }
client:
  protocol: mysql
  options: {isolation: repeatable-read}
claims: {transactions: strong-snapshot-isolation, failover: 15s, recovery: 90s}
defaults: {workloads: [list-append], faults: [partition, kill, pause], steady-partitions: true, rate: 200}
