<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jarnetes</groupId>
    <artifactId>testing-defaults</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>testing-defaults-1</artifactId>
  <packaging>pom</packaging>
  <name>${project.artifactId}</name>

  <dependencies>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>testing-defaults-2</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <!--
      Fabric8's Jackson fails with older annotations, such as those that Testcontainers brings at
      this depth. An older Jackson works with newer ones, so this is the newest version: the one in
      our Jackson BOM.
    -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
    </dependency>
  </dependencies>
</project>
