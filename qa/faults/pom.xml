<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.distric</groupId>
    <artifactId>distric-qa</artifactId>
    <version>3.0.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>distric-qa-faults</artifactId>
  <name>DistriC fault tests</name>
  <description>Kills, pauses and floods processes, and checks that nothing is lost. Tests alerts, chart and installation.</description>

  <properties>
    <test.forks.integration>2</test.forks.integration>
    <test.progress>true</test.progress>
  </properties>

  <dependencies>
    <dependency>
      <!-- The tests start its jar. -->
      <groupId>io.distric</groupId>
      <artifactId>distric-verticles</artifactId>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-qa-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-common</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-qa-random</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Together, these tests and the system tests would overload two cores. -->
      <groupId>io.distric</groupId>
      <artifactId>distric-qa-system</artifactId>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
