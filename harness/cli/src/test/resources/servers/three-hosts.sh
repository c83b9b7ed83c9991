# Three hosts with sshd and etcd, each with a network and processes of its own, and a run against them.
# It must be the first process of new namespaces: then nothing outlives it, and no packet leaves.
set -eu
[ $$ = 1 ]
here=$PWD
net=198.18.0
mount -t tmpfs none /run
mkdir /run/sshd bin
ip link set lo up
ip link add switch up type bridge
ip address add $net.254/24 dev switch
ssh-keygen -q -t ed25519 -N '' -f key
echo "* $(cat key.pub)" >known
cat >bin/ssh <<END
#!/bin/sh
exec $(command -v ssh) -F none -i $here/key -o UserKnownHostsFile=$here/known -o KexAlgorithms=curve25519-sha256 "\$@"
END
cat >bin/start <<END
#!/bin/sh
setsid -f $(command -v etcd) --name \$1 --data-dir $here/\$1 --heartbeat-interval 50 --election-timeout 500 \\
  --listen-client-urls http://\$1:2379 --advertise-client-urls http://\$1:2379 \\
  --listen-peer-urls http://\$1:2380 --initial-advertise-peer-urls http://\$1:2380 \\
  --initial-cluster $net.1=http://$net.1:2380,$net.2=http://$net.2:2380,$net.3=http://$net.3:2380 \\
  >>$here/\$1.log 2>&1
END
chmod +x bin/*
PATH=$here/bin:$PATH

for n in 1 2 3; do
  ip netns add host$n
  ip link add cable$n up master switch type veth peer name eth0 netns host$n
  ip -n host$n address add $net.$n/24 dev eth0
  ip -n host$n link set eth0 up
  ip -n host$n link set lo up
  ip netns exec host$n unshare --pid --mount-proc --kill-child "$(command -v sshd)" -D -f /dev/null \
    -h "$here/key" -o AuthorizedKeysFile="$here/key.pub" -o StrictModes=no -o SetEnv=HOME="$here" &
  ssh -n -o ConnectionAttempts=20 $net.$n "$here/bin/start" $net.$n
done
timeout 30 bash -c "for n in 1 2 3; do until (: </dev/tcp/$net.\$n/2379) 2>/dev/null; do sleep 0.1; done; done"

assay run --system etcd --endpoints $net.1:2379,$net.2:2379,$net.3:2379 --fault-set ssh:etcd \
  --fault-command "kill.heal=ssh {node} $here/bin/start {node}" \
  --workload set --faults kill,kill-leader,pause,pause-leader --rate 100 --time-limit 20s --seed 1
