<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>1.2.0</version>
  </parent>
  <artifactId>assay-tools</artifactId>
  <name>assay-tools</name>
  <description>Tools for developing Assay: the benchmarks of speed and of known bugs</description>
  <properties>
    <assay.module>dev.assay.tools</assay.module>
    <test.compiler>${long.test.compiler}</test.compiler>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-generate</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-testbed</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-output</artifactId>
    </dependency>
  </dependencies>
</project>
