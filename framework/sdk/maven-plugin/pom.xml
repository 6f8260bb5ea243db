<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-maven-plugin</artifactId>
  <packaging>maven-plugin</packaging>
  <name>Davit Maven plugin</name>
  <description>Generates CRDs, RBAC rules and a Helm chart from an operator's classes during a Maven build.</description>

  <properties>
    <maven.version>3.10.3</maven.version>
    <maven-plugin-tools.version>3.16.0</maven-plugin-tools.version>
  </properties>

  <dependencies>
    <!-- loaded from the project's class path at run time, not from the plugin's -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-generator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-core</artifactId>
      <version>${maven.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven.plugin-tools</groupId>
      <artifactId>maven-plugin-annotations</artifactId>
      <version>${maven-plugin-tools.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-plugin-plugin</artifactId>
        <version>${maven-plugin-tools.version}</version>
        <configuration>
          <goalPrefix>davit</goalPrefix>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
