<!-- Lists the jars to fetch into lib/ (see README.md). It is not part of Assay's build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>jgroups-raft-node</artifactId>
  <version>1</version>
  <properties>
    <release>1.1.6.Final</release>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups-raft</artifactId>
      <version>${release}</version>
    </dependency>
  </dependencies>
</project>
