# A Redis master with two replicas. The kill command promotes a replica as a Sentinel would, but
# only once both replicas have stopped changing, so that no acknowledged write is lost.
set -eu
here=$PWD
read -r -a ports <<<"$PORTS"
mkdir bin
PATH=$here/bin:$PATH
echo "${ports[0]}" >master
cat >bin/start <<END
#!/bin/sh
master=\$(cat $here/master)
[ \$1 = \$master ] || follow="--replicaof localhost \$master"
setsid redis-server --bind 127.0.0.1 --port \$1 --save '' --dir $here --dbfilename \$1.rdb \\
  --repl-diskless-sync-delay 0 \${follow:-} >>$here/\$1.log 2>&1 &
echo \$! >$here/\$1.pid
state=\${follow:+master_link_status:up}
timeout 30 sh -c "until redis-cli -p \$1 info 2>&1 | grep -q \${state:-role:master}; do sleep 0.05; done"
END
cat >bin/crash <<END
#!/bin/bash
kill -9 \$(cat $here/\$1.pid)
[ \$1 = \$(cat $here/master) ] || exit 0
others=\$(printf '%s\n' ${ports[*]:0:3} | grep -vx \$1)
next=\$(for p in \$others; do
  until redis-cli -p \$p info | grep -q master_link_status:down; do sleep 0.05; done
  echo \$(redis-cli -p \$p info | sed -n 's/^slave_repl_offset:\([0-9]*\).*/\1/p') \$p
done | sort -n | tail -1 | cut -d' ' -f2)
echo \$next >$here/master
echo \$next >>$here/promoted
redis-cli -p \$next replicaof no one
redis-cli -p \$(echo "\$others" | grep -vx \$next) replicaof localhost \$next
END
chmod +x bin/*
trap 'kill -9 $(cat "$here"/*.pid) 2>/dev/null || true' EXIT
for port in "${ports[@]:0:3}"; do start "$port"; done

run=(assay run --system redis --faults kill-leader --rate 50 --time-limit 5s --seed 1
  --fault-command 'kill=crash {node}' --fault-command 'kill.heal=start {node}'
  --fault-command 'kill.proof=! redis-cli -p {node} ping')
"${run[@]}" --endpoints "127.0.0.1:${ports[0]}" --node-names "${ports[0]}" || echo "master alone: $?"
"${run[@]}" --endpoints "127.0.0.1:${ports[0]},127.0.0.1:${ports[1]},127.0.0.1:${ports[2]}" \
  --node-names "${ports[0]},${ports[1]},${ports[2]}"
