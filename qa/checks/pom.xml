<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.distric</groupId>
    <artifactId>distric-qa</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>distric-qa-checks</artifactId>
  <name>DistriC checks</name>
  <description>Checks the architecture, the sources, the links, the public signatures and the coverage.</description>

  <properties>
    <test.forks>2</test.forks>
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

  <profiles>
    <profile>
      <id>all</id>
      <properties>
        <!-- The planted violations use libraries on purpose. -->
        <analyze.skip>true</analyze.skip>
      </properties>
      <dependencies>
        <dependency>
          <!-- Its tests count for the coverage of the verticles. -->
          <groupId>io.distric</groupId>
          <artifactId>distric-qa-system</artifactId>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.distric</groupId>
          <artifactId>distric-qa-faults</artifactId>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>verticles</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>report-aggregate</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>coverage</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${maven.multiModuleProjectDirectory}/config/tools/check-coverage</executable>
                  <commandlineArgs>${jacoco.line.minimum} ${project.build.directory}/site/jacoco-aggregate/jacoco.csv</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
