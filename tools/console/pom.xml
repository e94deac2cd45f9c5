<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jarnetes</groupId>
    <artifactId>jarnetes</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>console</artifactId>

  <dependencies>
    <dependency>
      <!-- index.html and package.json name the same version. Of the newer WebJars, 10.28.0 loses
           rows of keyed lists, and 10.27.2 can mistake parsed JSON for an element. -->
      <groupId>org.webjars.npm</groupId>
      <artifactId>preact</artifactId>
      <version>10.26.4</version>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>base</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>net</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>backup</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>etcd-server</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>tests-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The view Lessons shows the manual's own pages. -->
      <resource>
        <directory>../../docs/labs</directory>
        <targetPath>io/jarnetes/console/lessons</targetPath>
        <includes>
          <include>*.md</include>
          <include>zh-TW/*.md</include>
          <include>checks.txt</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
