#!/bin/sh
# The test script for CI. It passes its arguments on to assay suite.
set -eu
cd "$(dirname "$0")"
exec ../../../assay suite --nodes 1 --server 'exec python3 server.py' --client 'exec python3 client.py' "$@"
