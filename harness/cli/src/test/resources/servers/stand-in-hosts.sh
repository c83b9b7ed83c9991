# Sourced. Three etcd members on this machine, behind stand-ins for ssh and systemctl.
# The stand-in for ssh appends the host to the program's name, so each host sees its own process,
# and no command can match a process that this script has not started.
# systemctl refuses to start a dead member while the file `refuse` exists.
# While the file `supervised` exists, a killed member is back before ssh returns.
set -eu
here=$PWD
program=a$(od -An -N5 -tx1 /dev/urandom | tr -d ' ')
read -r -a ports <<<"$PORTS"
mkdir bin
PATH=$here/bin:$PATH
peers=
endpoints=
for n in 0 1 2; do
  ln -s "$(command -v etcd)" "bin/${program}h$n"
  peers+=,h$n=http://127.0.0.1:${ports[n + 3]}
  endpoints+=,127.0.0.1:${ports[n]}
done
for n in 0 1 2; do
  cat >"bin/start-h$n" <<END
#!/bin/sh
setsid ${program}h$n --name h$n --data-dir $here/h$n --heartbeat-interval 50 --election-timeout 500 \\
  --listen-client-urls http://127.0.0.1:${ports[n]} --advertise-client-urls http://127.0.0.1:${ports[n]} \\
  --listen-peer-urls http://127.0.0.1:${ports[n + 3]} --initial-cluster ${peers#,} \\
  --initial-advertise-peer-urls http://127.0.0.1:${ports[n + 3]} >>$here/h$n.log 2>&1 &
echo \$! >$here/h$n.pid
until [ "\$(cat /proc/\$!/comm)" = ${program}h$n ]; do [ -e /proc/\$! ] || exit 1; done
END
done
cat >bin/alive <<END
#!/bin/sh
ps -o stat= -p "\$(cat $here/\$1.pid)" | grep -qv ^Z
END
cat >bin/ssh <<END
#!/bin/sh
export host=\$3
shift 3
sh -c "\$(echo "\$*" | sed "s/$program/&\$host/g")" || exit
case \$* in *-KILL*) [ -e $here/supervised ] || exit 0 ;; *) exit 0 ;; esac
while [ -e /proc/\$(cat $here/\$host.pid) ] && alive \$host; do sleep 0.01; done
sleep 0.3
start-\$host
END
cat >bin/systemctl <<END
#!/bin/sh
alive \$host && exit
[ \$1 = start ] || exit 3
[ -e $here/refuse ] && echo Access denied && exit 1
start-\$host
END
chmod +x bin/start-* bin/alive bin/ssh bin/systemctl
trap 'for n in 0 1 2; do ! alive h$n || kill -9 "$(cat "$here/h$n.pid")"; done' EXIT
for n in 0 1 2; do "start-h$n"; done
timeout 30 bash -c "for p in ${ports[*]:0:3}; do until (: </dev/tcp/127.0.0.1/\$p) 2>/dev/null; do sleep 0.1; done; done"

cluster=(--system etcd --endpoints "${endpoints#,}" --node-names h0,h1,h2 --fault-set "ssh:$program"
  --rate 50 --concurrency 3 --seed 1)

# Writes the names of the dead members to the file `down`.
list_down() {
  for n in 0 1 2; do alive h$n || echo h$n; done >down
}
