#!/bin/sh
# The test script for CI. It passes its arguments on to assay suite.
set -eu
cd "$(dirname "$0")"
assay=$(realpath ../../../assay)
sh build.sh
jar=$PWD/target/own.jar
cd "$OLDPWD" # so that the commands that Assay prints work where you are
exec "$assay" suite --nodes 1 --plugin "$jar" "$@"
