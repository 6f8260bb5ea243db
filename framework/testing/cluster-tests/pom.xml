<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-cluster-tests</artifactId>
  <name>Davit cluster tests</name>
  <description>Tests the API server, controllers, scheduler and simulated nodes together, in one JVM.</description>

  <properties>
    <java.version>25</java.version>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-operator-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-load-balancer</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- recorded responses from clusters with controllers -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-conformance</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-model</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <davit.test.nodes>1</davit.test.nodes>
            <davit.test.timeout>60s</davit.test.timeout>
          </systemPropertyVariables>
          <dependenciesToScan>
            <dependency>io.davit:davit-conformance:test-jar</dependency>
          </dependenciesToScan>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
