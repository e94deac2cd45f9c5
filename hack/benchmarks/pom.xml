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
    <plugins>
      <plugin>
        <!-- The load generators use grpc-java's transport, which the one jar doesn't have. -->
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.grpc:grpc-netty</include>
                  <include>io.grpc:grpc-core</include>
                  <include>io.grpc:grpc-util</include>
                  <include>io.perfmark:perfmark-api</include>
                  <include>com.google.code.gson:gson</include>
                  <include>io.netty:netty-handler-proxy</include>
                  <include>io.netty:netty-codec-socks</include>
                </includes>
              </artifactSet>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
