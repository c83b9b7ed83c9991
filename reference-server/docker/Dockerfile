# An image of the reference server; building it pulls base images from a registry. First fill
# target/dist/server with ./assay run or mvn package. Then, in the project's root:
#
#   docker build -f reference-server/docker/Dockerfile -t assay-reference target/dist
#   docker run --rm -p 127.0.0.1:2181:2181 assay-reference --port 2181 --data /data
#
# The server listens on all addresses of the container, unless its configuration sets an address.
# The heap may grow to half of the container's memory; -e JAVA_TOOL_OPTIONS=-Xmx4g sets its size.
#
# The harness does not need this file: ./assay run --cluster docker builds its own image, from the
# machine's JDK and C library, without a registry.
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
