#!/bin/sh
# Builds target/own.jar against Assay's jars with only a JDK 25, and links that JDK's java as target/java.
set -eu
cd "$(dirname "$0")"
assay=${ASSAY:-../..}
jdk=

lib=$assay/target/dist/lib
if [ -f "$assay/VERSION" ]; then lib=$assay/lib; fi # a release

for home in "$assay/runtime" "$jdk" "${JAVA_HOME:-}" /usr/lib/jvm/*; do
  if [ -x "$home/bin/javac" ] && grep -q '^JAVA_VERSION="25["\.]' "$home/release"; then
    rm -rf target/classes
    mkdir -p target/classes
    find src/main/java -name '*.java' -exec \
      "$home/bin/javac" -d target/classes -cp "$lib/*" {} +
    cp -R src/main/resources/. target/classes
    ln -sf "$home/bin/java" target/java
    "$home/bin/jar" --create --file target/own.jar -C target/classes .
    exit
  fi
done
echo "build.sh: no JDK 25 found: install one, or set JAVA_HOME to it" >&2
exit 75
