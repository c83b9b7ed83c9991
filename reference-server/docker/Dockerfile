# The reference server on a machine with a registry. From the project's root, after a first
# ./assay run or mvn package, which fill target/dist/server:
#
#   docker build -f reference-server/docker/Dockerfile -t assay-reference target/dist
#   docker run --rm -p 127.0.0.1:2181:2181 assay-reference --port 2181 --data /data
#
# It takes clients on all addresses of the container, unless the configuration says where. A heap of
# its own: -e JAVA_TOOL_OPTIONS=-Xmx4g; otherwise it may have half of the container's memory.
#
# The harness does not need this file: ./assay run --cluster docker builds its own image, from the
# JDK and the C library of the machine, without any registry.
FROM eclipse-temurin:25-jdk AS runtime
RUN jlink --output /opt/runtime \
  --add-modules java.base,java.logging,java.management,java.naming,java.xml,jdk.httpserver,jdk.jfr,jdk.unsupported \
  --strip-java-debug-attributes --no-header-files --no-man-pages --generate-cds-archive

FROM debian:stable-slim
COPY --from=runtime /opt/runtime /opt/java
COPY server /opt/assay/lib
VOLUME /data
EXPOSE 2181 2888 3888
ENTRYPOINT ["/opt/java/bin/java", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", \
  "-XX:MaxRAMPercentage=50", "--sun-misc-unsafe-memory-access=allow", \
  "-Dzookeeper.clientPortAddress=0.0.0.0", \
  "-cp", "/opt/assay/lib/*", "dev.assay.server.runtime.Main"]
