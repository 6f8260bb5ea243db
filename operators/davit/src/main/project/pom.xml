<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>@spring-boot.version@</version>
    <relativePath />
  </parent>

  <groupId>com.example</groupId>
  <artifactId>web-pages</artifactId>
  <version>0.1.0-SNAPSHOT</version>

  <properties>
    <java.version>@maven.compiler.release@</java.version>
    <davit.version>@project.version@</davit.version>
    <!-- Tests end before the optimizing JIT compiler pays off. The embedded API server loads native libraries. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=128m --enable-native-access=ALL-UNNAMED</argLine>
    <!-- The second test run creates a CDS archive of the dependencies in target, with which later runs start faster. -->
    <davit.archiveTestDependencies>true</davit.archiveTestDependencies>
    <!-- Kubernetes types in a spec, such as a pod template, keep their required fields and list keys in the CRD. -->
    <davit.strictEmbeddedTypes>true</davit.strictEmbeddedTypes>
#if standalone
    <!-- The Helm chart runs the application as its own API server, and not as an operator of the cluster. -->
    <davit.standaloneChart>true</davit.standaloneChart>
#end
  </properties>
#if bundled

  <!-- Davit's libraries, because this version is not published. Behind a mirror of all repositories, .mvn/maven.config provides them.
       Maven caches a repository's metadata by its ID, so each project needs its own. -->
  <repositories>
    <repository>
      <id>davit-web-pages</id>
      <url>${project.baseUri}.davit/repository</url>
      <snapshots>
        <updatePolicy>always</updatePolicy>
      </snapshots>
    </repository>
  </repositories>
  <pluginRepositories>
    <pluginRepository>
      <id>davit-web-pages</id>
      <url>${project.baseUri}.davit/repository</url>
      <snapshots>
        <updatePolicy>always</updatePolicy>
      </snapshots>
    </pluginRepository>
  </pluginRepositories>
#end

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.davit</groupId>
        <artifactId>davit-bom</artifactId>
        <version>${davit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.davit</groupId>
#if standalone
      <artifactId>davit-standalone-spring-boot-starter</artifactId>
#else
      <artifactId>davit-operator-spring-boot-starter</artifactId>
#end
    </dependency>
#if kotlin
    <!-- The Kubernetes client uses Jackson 2. -->
    <dependency>
      <groupId>com.fasterxml.jackson.module</groupId>
      <artifactId>jackson-module-kotlin</artifactId>
    </dependency>
#end

#if hosted
    <!-- For development: an embedded API server and live reload. Optional dependencies are excluded from the packaged jar. -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-development</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-devtools</artifactId>
      <optional>true</optional>
    </dependency>

    <!-- Also optional: both depend on the API server, which is only excluded from the packaged jar if every path to it is optional. -->
#end
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-operator-test</artifactId>
      <scope>test</scope>
#if hosted
      <optional>true</optional>
#end
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
#if kotlin
    <sourceDirectory>src/main/kotlin</sourceDirectory>
    <testSourceDirectory>src/test/kotlin</testSourceDirectory>
#end
    <plugins>
#if crd
      <!-- Generates classes from the CRDs. Davit's plugin ships these CRDs unchanged. -->
      <plugin>
        <groupId>io.fabric8</groupId>
        <artifactId>java-generator-maven-plugin</artifactId>
        <version>@java-generator.version@</version>
        <configuration>
          <source>src/main/api</source>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
#end
#if kotlin
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <configuration>
          <!-- These make constraints visible on constructor properties and on type arguments. -->
          <args>
            <arg>-Xannotation-default-target=param-property</arg>
            <arg>-Xemit-jvm-type-annotations</arg>
          </args>
          <compilerPlugins>
            <plugin>spring</plugin>
          </compilerPlugins>
        </configuration>
        <dependencies>
          <dependency>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-maven-allopen</artifactId>
            <version>${kotlin.version}</version>
          </dependency>
        </dependencies>
      </plugin>
#end
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
      <!-- Generates CustomResourceDefinitions, a Helm chart, plain manifests and an OLM bundle from the classes. -->
      <plugin>
        <groupId>io.davit</groupId>
        <artifactId>davit-maven-plugin</artifactId>
        <version>${davit.version}</version>
        <extensions>true</extensions>
      </plugin>
    </plugins>
  </build>
</project>
