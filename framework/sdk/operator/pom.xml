<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-operator</artifactId>
  <name>Davit operator</name>
  <description>Spring Boot starter that runs @Operator beans and java-operator-sdk reconcilers against a cluster.</description>

  <properties>
    <!-- Most modules depend on this one, and its long tests are mostly idle. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.javaoperatorsdk</groupId>
      <artifactId>operator-framework-core</artifactId>
    </dependency>
    <!-- the default HTTP client, which shares connections; any other fabric8 HTTP client on the class path replaces it -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-httpclient-vertx</artifactId>
    </dependency>
    <!-- annotations on Vert.x classes; only needed at compile time -->
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- for Optional in a spec -->
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jdk8</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-health</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-actuator-autoconfigure</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-apiserver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-generator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.curious-odd-man</groupId>
      <artifactId>rgxgen</artifactId>
      <version>${rgxgen.version}</version>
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
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Generates configuration metadata for IDEs. -->
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.springframework.boot</groupId>
              <artifactId>spring-boot-configuration-processor</artifactId>
              <version>${spring-boot.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Mutation testing: ./mvnw -Dquick -Pmutants -pl framework/sdk/operator test-compile. See TESTING.md. -->
    <profile>
      <id>mutants</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <configuration>
              <!-- The classes that decide without I/O. The last wildcard matches their nested classes. -->
              <targetClasses>
                <class>*.reconcile.step.ArgumentResolver*</class>
                <class>*.reconcile.step.Fallback*</class>
                <class>*.reconcile.step.Waits*</class>
                <class>*.reconcile.dependent.ChangePlanner*</class>
                <class>*.reconcile.dependent.DeletionPlanner*</class>
                <class>*.reconcile.dependent.InitContainerOrder*</class>
                <class>*.reconcile.dependent.ObjectUsage*</class>
                <class>*.reconcile.external.ExternalTransitions*</class>
                <class>*.reconcile.external.StateRules*</class>
                <class>*.reconcile.task.TaskTransitions*</class>
                <class>*.reconcile.disruption.Deadlocks*</class>
                <class>*.reconcile.disruption.Deferrals*</class>
                <class>*.reconcile.disruption.DisruptionPlanner*</class>
                <class>*.reconcile.disruption.Procedure</class>
                <class>*.reconcile.disruption.Procedure$*</class>
                <class>*.reconcile.disruption.Roster</class>
                <class>*.reconcile.disruption.Roster$*</class>
                <class>*.reconcile.disruption.StuckMember*</class>
                <class>*.reconcile.rollout.HeldChanges*</class>
                <class>*.reconcile.rollout.RolloutOrder*</class>
                <class>*.reconcile.rollout.RolloutTransitions*</class>
                <class>*.reconcile.finalization.CleanupRules*</class>
                <class>*.reconcile.finalization.FinalizationStage*</class>
                <class>*.reconcile.diagnosis.PodFault*</class>
              </targetClasses>
              <targetTests>io.davit.operator.runtime.reconcile.*</targetTests>
              <!-- It starts an API server. -->
              <excludedTestClasses>
                <class>*.FinalizerTest*</class>
              </excludedTestClasses>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <jvmArgs>
                <arg>${tests.jit}</arg>
                <arg>-XX:+UseSerialGC</arg>
                <arg>-Ddavit.sequences=200</arg>
              </jvmArgs>
              <outputFormats>HTML,CSV</outputFormats>
            </configuration>
            <executions>
              <execution>
                <phase>test-compile</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
              <!-- For .ci/mutants: writes the mutants of the whole core as class files. -->
              <execution>
                <id>export</id>
                <configuration>
                  <targetClasses combine.self="override">io.davit.operator.runtime.reconcile.*</targetClasses>
                  <targetTests>*.WaitsTest</targetTests>
                  <dryRun>true</dryRun>
                  <features>+EXPORT</features>
                  <outputFormats>CSV</outputFormats>
                  <reportsDirectory>${maven.multiModuleProjectDirectory}/target/mutants</reportsDirectory>
                </configuration>
              </execution>
            </executions>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
