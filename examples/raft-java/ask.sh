#!/bin/bash
# ask.sh HOST PORT REQUEST...: prints a node's answer, and succeeds if that is "ok".
# Hooks run hundreds of times in a search, so they start no JVM.
set -eu
exec 3<>"/dev/tcp/$1/$2"
echo "${*:3}" >&3
read -r outcome rest <&3
echo "$rest"
[ "$outcome" = ok ]
