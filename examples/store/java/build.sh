#!/bin/sh
# Builds target/own.jar here with the script of examples/own-server, of which assay init writes a copy.
ASSAY=${ASSAY:-../../..}
. "$(dirname "$0")/../../own-server/build.sh"
