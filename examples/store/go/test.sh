#!/bin/sh
# The test script for CI. It passes its arguments on to assay suite.
set -eu
cd "$(dirname "$0")"
go build -o target/server server/main.go
go build -o target/client client/main.go
exec ../../../assay suite --nodes 1 --server 'exec target/server' --client 'exec target/client' "$@"
