<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-backup</artifactId>
  <name>Davit backup</name>
  <description>Backs up and restores objects and application data, and verifies each backup with a test restore.</description>

  <properties>
    <java.version>25</java.version>
    <!-- The remaining modules wait for this one, whose long tests use one core at most. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-locations</artifactId>
    </dependency>
    <!-- the API server that each backup is restored into -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-apiserver</artifactId>
    </dependency>

    <!-- tar archives of volumes -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <!-- users' patterns, matched in linear time -->
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
    </dependency>
    <!-- backups as files in Git -->
    <dependency>
      <groupId>org.eclipse.jgit</groupId>
      <artifactId>org.eclipse.jgit</artifactId>
    </dependency>

    <!-- Only for the standalone application: health and metrics. Applications that embed the operator bring their own. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <optional>true</optional>
    </dependency>

    <!-- with controllers and simulated nodes, so that namespaces are deleted and pods run -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-operator-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- for the chart test -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-generator</artifactId>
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
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-repository</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- the chart's rules, also used by applications that embed the operators -->
      <resource>
        <directory>src/main/chart/files/policies</directory>
        <targetPath>io/davit/backup</targetPath>
      </resource>
      <resource>
        <directory>src/main/chart/files/shared</directory>
        <targetPath>io/davit/backup</targetPath>
      </resource>
      <!-- what a standalone application installs -->
      <resource>
        <directory>../../charts/backup/files</directory>
        <targetPath>META-INF/davit/charts/backup/files</targetPath>
        <includes>
          <include>crds/*</include>
          <include>policies/*</include>
          <include>rbac/*</include>
          <include>shared/*</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <davit.version>${project.version}</davit.version>
            <davit.test.nodes>2</davit.test.nodes>
            <davit.test.timeout>60s</davit.test.timeout>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- Builds an executable jar in addition to the library. -->
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <version>${spring-boot.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>repackage</goal>
            </goals>
            <configuration>
              <classifier>application</classifier>
              <attach>false</attach>
              <includeOptional>true</includeOptional>
              <mainClass>io.davit.backup.application.BackupApplication</mainClass>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
