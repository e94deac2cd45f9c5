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
  <!-- Not part of the one jar: hack/bench puts it behind that jar on the class path. -->
  <artifactId>bench</artifactId>

  <dependencies>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>base</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>etcd-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>etcd-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>io.jarnetes</groupId>
      <artifactId>etcd-rpc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>bench</finalName>
  </build>
</project>
