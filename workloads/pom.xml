<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>1.2.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>assay-workloads</artifactId>
  <name>assay-workloads</name>
  <description>Workloads: the operations that clients perform</description>
  <properties>
    <assay.module>dev.assay.workloads</assay.module>
    <test.compiler>${long.test.compiler}</test.compiler>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-core</artifactId>
    </dependency>
  </dependencies>
</project>
