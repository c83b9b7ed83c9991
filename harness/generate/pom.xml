<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>1.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>assay-generate</artifactId>
  <name>assay-generate</name>
  <description>Histories generated from a seed, valid or with planted violations</description>
  <properties>
    <assay.module>dev.assay.generate</assay.module>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-history</artifactId>
    </dependency>
  </dependencies>
</project>
