<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.distric</groupId>
    <artifactId>distric-parent</artifactId>
    <version>3.0.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>distric-runtime</artifactId>
  <packaging>pom</packaging>
  <name>DistriC runtime</name>
  <description>What a node is made of, without threads and sockets.</description>

  <modules>
    <module>task-api</module>
    <module>grpc-api</module>
    <module>core</module>
    <module>clients/java</module>
    <module>history</module>
    <module>sources</module>
    <module>s3</module>
  </modules>
</project>
