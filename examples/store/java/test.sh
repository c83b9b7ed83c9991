#!/bin/sh
# The test script for CI. It passes its arguments on to assay suite.
set -eu
cd "$(dirname "$0")"
sh build.sh
exec ../../../assay suite --nodes 1 --plugin target/own.jar "$@"
