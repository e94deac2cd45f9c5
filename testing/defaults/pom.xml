<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jarnetes</groupId>
    <artifactId>jarnetes</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>testing-defaults</artifactId>
  <packaging>pom</packaging>
  <description>Gives Fabric8 and JUnit to the users of io.jarnetes:testing who have none of their own.</description>

  <!--
    Of two versions of a library, Maven takes the one that is nearer to the project, whatever its
    scope. So a test library can change what an application ships with, and Maven has no way to
    mark a version as only a default. Each of these POMs depends on the next, and the last has the
    libraries. That puts them eight levels below the project, where its own versions win.
  -->
  <modules>
    <module>1</module>
    <module>2</module>
    <module>3</module>
    <module>4</module>
    <module>5</module>
    <module>6</module>
  </modules>

  <dependencies>
    <!-- As inherited, this would reach the users' projects, and could replace their version. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
