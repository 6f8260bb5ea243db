<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-e2e</artifactId>
  <name>Davit end-to-end tests</name>
  <description>Tests the built packages in new projects and on real Kubernetes. Requires -Pe2e or -Pmain-jobs.</description>

  <properties>
    <java.version>25</java.version>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <!-- The tested minor versions. .ci/install installs them. -->
    <kubernetes.oldest>1.30</kubernetes.oldest>
    <kubernetes.newest>1.34</kubernetes.newest>
    <!-- Additional local repositories, if the build has any. -->
    <maven.repo.local.tail></maven.repo.local.tail>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>

    <!-- Only for the build order: the packages, and what a new project depends on. -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-distribution</artifactId>
      <version>${project.version}</version>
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
      <groupId>io.davit</groupId>
      <artifactId>davit-development</artifactId>
      <version>${project.version}</version>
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
      <groupId>io.davit</groupId>
      <artifactId>davit-operator-test</artifactId>
      <version>${project.version}</version>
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
      <groupId>io.davit</groupId>
      <artifactId>davit-maven-plugin</artifactId>
      <version>${project.version}</version>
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
      <groupId>io.davit</groupId>
      <artifactId>davit-model</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-storage-postgresql</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <argLine>${tests.jit} -XX:+UseSerialGC</argLine>
          <!-- Each class has its own cluster. This order starts the longest ones first, and is the same on every machine. -->
          <forkCount>2</forkCount>
          <failIfNoTests>true</failIfNoTests>
          <runOrder>reversealphabetical</runOrder>
          <!-- Tests build on each other, and a rerun in a new cluster would hide a container restart. -->
          <rerunFailingTestsCount>0</rerunFailingTestsCount>
          <systemPropertyVariables>
            <davit.version>${project.version}</davit.version>
            <spring-boot.version>${spring-boot.version}</spring-boot.version>
            <kubernetes.oldest>${kubernetes.oldest}</kubernetes.oldest>
            <kubernetes.newest>${kubernetes.newest}</kubernetes.newest>
            <maven.repository>${settings.localRepository}</maven.repository>
            <maven.repository.tail>${maven.repo.local.tail}</maven.repository.tail>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>main-jobs</id>
      <properties>
        <it.test>UmbrellaChartIT,StandaloneProjectIT</it.test>
        <groups>main-job</groups>
        <excludedGroups>none</excludedGroups>
      </properties>
    </profile>
  </profiles>
</project>
