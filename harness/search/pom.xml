<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>1.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>assay-search</artifactId>
  <name>assay-search</name>
  <description>The search for bugs</description>
  <properties>
    <assay.module>dev.assay.search</assay.module>
    <test.compiler>${long.test.compiler}</test.compiler>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-shrink</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
