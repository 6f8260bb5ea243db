<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>davit-crds</artifactId>
  <name>Davit CRDs</name>
  <description>The custom resource classes and CRDs of the bundled operators.</description>

  <dependencies>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-annotations</artifactId>
    </dependency>
    <!-- constraints and defaults of fields -->
    <dependency>
      <groupId>jakarta.validation</groupId>
      <artifactId>jakarta.validation-api</artifactId>
    </dependency>

    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-generator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <!-- where clients and operators look for CRDs -->
      <resource>
        <directory>manifests</directory>
        <targetPath>META-INF/fabric8</targetPath>
      </resource>
    </resources>
  </build>
</project>
