#!/bin/sh
# Six hosts on a bridge, for SshHostsIT. Run it as root in new network, mount and PID namespaces:
#   ssh-hosts.sh FOLDER HIDDEN...
# Each host is an sshd in namespaces of its own, in which the HIDDEN files and folders are empty.
# FOLDER/bin/ssh knows them as h1 to h6. h2 is reached through h1. h6 has no sudo, and the clock of
# its sessions is 100 s ahead if libfaketime is installed.
set -eu
PATH=$PATH:/usr/sbin:/sbin

if [ "$1" = --host ]; then
  number=$2 folder=$3
  shift 3
  until ip link show eth0 >/dev/null 2>&1; do sleep 0.05; done
  ip link set lo up
  ip address add "10.45.0.1$number/24" dev eth0
  ip link set eth0 up
  hostname "h$number"
  mount -t tmpfs none /run
  mkdir /run/sshd /run/tester
  cp "$folder/host-key" "$folder/key.pub" /run
  for name in passwd group hosts sudoers; do mount --bind "$folder/$name" "/etc/$name"; done
  mount --bind "$folder/h$number" /run/tester
  late=-oSetEnv=UNUSED=1
  if [ "$number" = 6 ]; then
    mount --bind /dev/null "$(command -v sudo)"
    for library in /usr/lib/*/faketime/libfaketimeMT.so.1; do
      [ ! -f "$library" ] || late="-oSetEnv=LD_PRELOAD=$library FAKETIME=+100 \
        FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0"
    done
  fi
  cd /
  for hidden in "$@" /tmp /dev/shm; do
    if [ -d "$hidden" ]; then
      mount -t tmpfs none "$hidden"
    elif [ -e "$hidden" ]; then
      mount --bind /dev/null "$hidden"
    fi
  done
  # Not exec: as pid 1 this shell reaps orphans.
  /usr/sbin/sshd -D -e -f /dev/null -h /run/host-key -p 2222 -oAuthorizedKeysFile=/run/key.pub \
    -oStrictModes=no -oPidFile=none -oPasswordAuthentication=no "$late"
  exit
fi

script=$(readlink -f "$0")
folder=$1
shift
cd "$folder"
for key in key other-key host-key; do ssh-keygen -q -t ed25519 -N '' -f $key; done
{ cat /etc/passwd; echo 'tester:*:4545:4545::/run/tester:/bin/sh'; } >passwd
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
