#!/bin/sh
# Six hosts on a bridge, for SshHostsIT. Run it as root in new network, mount and PID namespaces:
#   ssh-hosts.sh FOLDER HIDDEN...
# Each host is an sshd in namespaces of its own, in which the HIDDEN files and folders are empty.
# FOLDER/bin/ssh knows them as h1 to h6, and FOLDER/on-h1 etc. start a shell there without SSH.
#   h1 has the setpriv of an older system, which rejects "-all".
#   h2 is reached through h1.
#   h3 has a second address. Its sessions share a process group with a part of the SSH server.
#   h4 has no cgroups, and its libfaketime needs a newer C library.
#   h5 allows one session per connection, and forwards only to the nodes' client ports.
#   h6 has no sudo, and the clock of its sessions is 100 s ahead if libfaketime is installed.
set -eu
PATH=$PATH:/usr/sbin:/sbin

if [ "$1" = --host ]; then
  number=$2 folder=$3
  shift 3
  until ip link show eth0 >/dev/null 2>&1; do sleep 0.05; done
  ip link set lo up
  ip address add "10.45.0.1$number/24" dev eth0
  ip address add "fd45::$number/64" dev eth0 nodad
  ip link set eth0 up
  hostname "h$number"
  mount -t tmpfs none /run
  mkdir /run/sshd /run/tester /run/admin
  cp "$folder/host-key" "$folder/key.pub" "${0%/*}/host-traffic.py" /run
  chmod a+r /run/host-traffic.py
  for name in passwd group hosts sudoers; do mount --bind "$folder/$name" "/etc/$name"; done
  mount --bind "$folder/h$number" /run/tester
  faketime=$(find /usr/lib/*/faketime -name libfaketimeMT.so.1 2>/dev/null | head -n 1)
  case $number in
  1)
    cp "$(command -v setpriv)" /run/setpriv
    printf '#!/bin/sh\ncase "$*" in *caps=-all*) exit 127;; esac\nexec /run/setpriv "$@"\n' \
      >/run/old-setpriv
    chmod 755 /run/old-setpriv
    mount --bind /run/old-setpriv "$(command -v setpriv)"
    ;;
  3)
    ip address add 10.45.0.23/24 dev eth0
    echo 'ForceCommand trap "touch bystander-signals" TERM; sh -c "$SSH_ORIGINAL_COMMAND"'
    ;;
  4)
    mount -t tmpfs none /sys/fs/cgroup
    if [ -n "$faketime" ]; then
      sed 's/GLIBC_2/GLIBC_9/g' "$faketime" >/run/faketime
      mount --bind /run/faketime "$faketime"
    fi
    ;;
  5) printf 'MaxSessions 1\nPermitOpen *:2181 *:2379\n' ;;
  6)
    mount --bind /dev/null "$(command -v sudo)"
    [ -z "$faketime" ] || echo "SetEnv LD_PRELOAD=$faketime FAKETIME=+100" \
      FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
    ;;
  esac >/run/config
  cd /
  for hidden in "$@" /tmp /dev/shm; do
    if [ -d "$hidden" ]; then
      mount -t tmpfs none "$hidden"
    elif [ -e "$hidden" ]; then
      mount --bind /dev/null "$hidden"
    fi
  done
  # Not exec: as pid 1 this shell reaps orphans.
  /usr/sbin/sshd -D -e -f /run/config -h /run/host-key -p 2222 -oAuthorizedKeysFile=/run/key.pub \
    -oStrictModes=no -oPidFile=none -oPasswordAuthentication=no
  exit
fi

script=$(readlink -f "$0")
folder=$1
shift
cd "$folder"
for key in key other-key host-key; do ssh-keygen -q -t ed25519 -N '' -f $key; done
{ cat /etc/passwd; echo 'tester:*:4545:4545::/run/tester:/bin/sh'; } >passwd
echo 'admin:*:0:0::/run/admin:/bin/sh' >>passwd # root, with a home that only its host has
{ cat /etc/group; echo 'tester:x:4545:'; } >group
echo '127.0.0.1 localhost h1 h2 h3 h4 h5 h6' >hosts
echo 'tester ALL=(ALL) NOPASSWD: ALL' >sudoers
chmod 440 sudoers
echo "assay-test $(cat host-key.pub)" >known-hosts
mkdir bin
printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(command -v ssh)" "$folder/config" >bin/ssh
chmod +x bin/ssh

ip link set lo up
ip link add bridge0 type bridge
ip address add 10.45.0.1/24 dev bridge0
ip link set bridge0 up
: >config
for number in 1 2 3 4 5 6; do
  mkdir "h$number"
  chown 4545:4545 "h$number"
  printf 'Host h%s\n HostName 10.45.0.1%s\n' "$number" "$number" >>config
  unshare --net --mount --uts --pid --fork --kill-child --mount-proc \
    sh "$script" --host "$number" "$folder" "$@" >"h$number.log" 2>&1 &
  while [ "$(readlink /proc/$!/ns/net)" = "$(readlink /proc/$$/ns/net)" ]; do sleep 0.02; done
  ip link add "h$number" master bridge0 up type veth peer eth0 netns $!
  echo "exec nsenter -t $! -n -m -u --pid=/proc/$!/ns/pid_for_children -S 4545 -G 4545" \
    "env -i -C /run/tester HOME=/run/tester PATH=/usr/bin:/bin:/usr/sbin sh" >"on-h$number"
done
cat >>config <<END
Host h2
 ProxyJump h1
Host refused
 HostName 10.45.0.13
 IdentityFile $folder/other-key
Host * !refused
 IdentityFile $folder/key
Host *
 User tester
 Port 2222
 IdentitiesOnly yes
 HostKeyAlias assay-test
 UserKnownHostsFile $folder/known-hosts
 StrictHostKeyChecking yes
END
for number in 1 2 3 4 5 6; do
  until grep -q 'Server listening' "h$number.log"; do sleep 0.05; done
done
echo ready
# The namespaces end with this script's input.
read -r _ || true
