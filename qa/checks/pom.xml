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

  <artifactId>distric-qa-checks</artifactId>
  <name>DistriC checks</name>
  <description>Checks the architecture, the sources, the links and the public signatures.</description>

  <properties>
    <test.forks>2</test.forks>
    <!-- The planted violations use libraries on purpose. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-verticles</artifactId>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-rule-dsl</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-task-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.distric</groupId>
      <artifactId>distric-worker</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- A tool that other modules run from its sources. -->
    <sourceDirectory>../../config/licences</sourceDirectory>
  </build>
</project>
