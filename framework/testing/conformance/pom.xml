<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-conformance</artifactId>
  <name>Davit conformance tests</name>
  <description>Tests the API server against recorded responses of kube-apiserver, a corpus of CRDs, kubectl and java-operator-sdk.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-operator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>crd-generator-api-v2</artifactId>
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
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>recorded-responses</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>golden/**</include>
                <include>io/davit/test/golden/**</include>
                <include>io/davit/test/kubectl/KubectlSession*</include>
                <include>manifests/**</include>
              </includes>
              <excludes>
                <!-- tests of the tool itself -->
                <exclude>io/davit/test/golden/DifferencesTest*</exclude>
                <exclude>io/davit/test/golden/NormalizerTest*</exclude>
                <exclude>io/davit/test/golden/PathTest*</exclude>
                <exclude>io/davit/test/golden/PlainYamlTest*</exclude>
                <exclude>io/davit/test/golden/ShellWordsTest*</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
