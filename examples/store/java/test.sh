#!/bin/sh
# The test for CI; its arguments go to assay suite.
set -eu
cd "$(dirname "$0")"
sh build.sh
exec ../../../assay suite --nodes 1 --plugin target/own.jar "$@"
