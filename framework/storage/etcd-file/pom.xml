<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-etcd-file</artifactId>
  <name>Davit etcd database files</name>
  <description>Reads, verifies and writes etcd database files without etcd.</description>

  <dependencies>
    <!-- Parses etcdctl output. -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-model</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- starts etcd -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-storage-etcd</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-storage-etcd</artifactId>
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
</project>
