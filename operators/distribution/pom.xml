<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-distribution</artifactId>
  <name>Davit distribution</name>
  <description>Builds the jar, Debian package, container images and Helm charts in target/dist. Requires -Pdistribution, and Debian unless davit.baseImage is set.</description>

  <properties>
    <java.version>25</java.version>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The images to build. -->
    <davit.images>davit,davit-admission-webhooks,davit-backup,davit-backup-data-mover,davit-etcd-snapshot,davit-hpa</davit.images>
    <!-- Where to push them, such as registry.example.com/davit; empty only saves them as files. -->
    <davit.registry></davit.registry>
    <!-- An image with Java 25, as a reference or tar://FILE. Empty builds the bases from this machine's Debian packages. -->
    <davit.baseImage></davit.baseImage>
    <!-- With davit.baseImage: the data mover's base, and the image to copy restic from. -->
    <davit.dataMoverBaseImage>debian:13-slim</davit.dataMoverBaseImage>
    <davit.resticImage>restic/restic:0.18.1</davit.resticImage>
    <!-- Empty means linux/amd64,linux/arm64 with davit.baseImage, and otherwise this machine's architecture. -->
    <davit.platforms></davit.platforms>
    <!-- false omits the AOT caches, the only part of the build that is not reproducible. -->
    <davit.aot>true</davit.aot>
    <scripts.phase>package</scripts.phase>
    <!-- The version that Jib is built with. -->
    <google-http-client.version>1.42.2</google-http-client.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- The version that Jib is built with. The BOM's needs a newer HTTP client than Jib's. -->
      <dependency>
        <groupId>com.google.auth</groupId>
        <artifactId>google-auth-library-oauth2-http</artifactId>
        <version>1.10.0</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-image</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Only for the build order: it and its dependencies are packaged here. -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-application</artifactId>
      <type>pom</type>
      <version>${project.version}</version>
      <scope>provided</scope>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <JAVA_HOME>${java.home}</JAVA_HOME>
            <VERSION>${project.version}</VERSION>
            <TIMESTAMP>${project.build.outputTimestamp}</TIMESTAMP>
            <IMAGES>${davit.images}</IMAGES>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>licenses</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>io.davit.distribution.ThirdPartyLicenses</mainClass>
              <arguments>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${project.version}</argument>
                <argument>${project.build.directory}/licenses</argument>
                <argument>davit,${davit.images}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>base</id>
            <phase>${scripts.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>src/main/sh/base</executable>
            </configuration>
          </execution>
          <execution>
            <id>images</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-Ddavit.checkout=${project.basedir}/../..</argument>
                <argument>-Ddavit.target=${project.build.directory}</argument>
                <argument>-Ddavit.version=${project.version}</argument>
                <argument>-Ddavit.timestamp=${project.build.outputTimestamp}</argument>
                <argument>-Ddavit.images=${davit.images}</argument>
                <argument>-Ddavit.registry=${davit.registry}</argument>
                <argument>-Ddavit.baseImage=${davit.baseImage}</argument>
                <argument>-Ddavit.dataMoverBaseImage=${davit.dataMoverBaseImage}</argument>
                <argument>-Ddavit.resticImage=${davit.resticImage}</argument>
                <argument>-Ddavit.platforms=${davit.platforms}</argument>
                <argument>-Ddavit.aot=${davit.aot}</argument>
                <argument>-classpath</argument>
                <classpath />
                <argument>io.davit.distribution.Images</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>packages</id>
            <phase>${scripts.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>src/main/sh/packages</executable>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
          <systemPropertyVariables>
            <davit.version>${project.version}</davit.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Skips the scripts, which need Debian. -->
    <profile>
      <id>images-only</id>
      <activation>
        <property>
          <name>davit.baseImage</name>
        </property>
      </activation>
      <properties>
        <scripts.phase>none</scripts.phase>
      </properties>
    </profile>
  </profiles>
</project>
