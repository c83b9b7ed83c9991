#!/bin/sh
# The test script for CI. It passes its arguments on to assay suite.
set -eu
cd "$(dirname "$0")"
assay=$(realpath ../../../assay)
here=$(pwd | sed 's/["$`\\]/\\&/g') # escaped for the commands below
cd "$OLDPWD" # so that the commands that Assay prints work where you are
exec "$assay" suite --nodes 1 --server "exec python3 \"$here/server.py\"" \
  --client "exec python3 \"$here/client.py\"" "$@"
