#!/bin/sh
# The test script for CI. It passes its arguments on to assay suite.
set -eu
cd "$(dirname "$0")"
assay=$(realpath ../../../assay)
go build -o target/server server/main.go
go build -o target/client client/main.go
here=$(pwd | sed 's/["$`\\]/\\&/g') # escaped for the commands below
cd "$OLDPWD" # so that the commands that Assay prints work where you are
exec "$assay" suite --nodes 1 --server "exec \"$here/target/server\"" \
  --client "exec \"$here/target/client\"" "$@"
