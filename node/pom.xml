<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jarnetes</groupId>
    <artifactId>jarnetes</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>node</artifactId>

  <dependencies>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>base</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>kube-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>kube-client</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>tests-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>pki</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- For FakeApiServer. Outside a profile, -Dquick would download Fabric8's POMs. -->
      <id>model-check</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-client-api</artifactId>
          <version>${fabric8.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
