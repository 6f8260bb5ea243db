<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.davit</groupId>
    <artifactId>davit</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>davit-samples</artifactId>
  <name>Davit samples</name>
  <description>Sample operators, a package each, with their tests.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The guide prints these files: builders are laid out like the YAML that they stand for. -->
    <spotless.check.skip>true</spotless.check.skip>
    <spotless.apply.skip>true</spotless.apply.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-operator</artifactId>
    </dependency>
    <!-- the API server calls @Check methods and conversions -->
    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-webhook</artifactId>
    </dependency>
    <!-- constraints and defaults in custom resources -->
    <dependency>
      <groupId>jakarta.validation</groupId>
      <artifactId>jakarta.validation-api</artifactId>
    </dependency>

    <!-- for Schemas -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>com.mysql</groupId>
      <artifactId>mysql-connector-j</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- for PostgresDatabases -->
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- for RedisGroups -->
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
    </dependency>
    <!-- for Certificates -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>

    <dependency>
      <groupId>io.davit</groupId>
      <artifactId>davit-operator-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- A JVM has one test cluster, so the tests whose pods must run get another JVM. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>${excludedGroups},simulated-nodes</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <id>on-simulated-nodes</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <!-- Setting groups here would override -Dgroups. -->
              <excludedGroups>${excludedGroups},!simulated-nodes</excludedGroups>
              <systemPropertyVariables>
                <davit.test.nodes>1</davit.test.nodes>
                <davit.test.timeout>60s</davit.test.timeout>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Bounds each exploration of faults, as CI does for every change. -->
    <profile>
      <id>bounded-explorations</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <davit.faults.time>30s</davit.faults.time>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>k3s</id>
      <activation>
        <property>
          <name>davit.test.k3s</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers-k3s</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Runs the tests once more against a Kubernetes control plane. -->
    <profile>
      <id>e2e</id>
      <properties>
        <control-plane.script>${project.basedir}/../../operators/e2e/src/test/sh/control-plane</control-plane.script>
        <control-plane.directory>${project.build.directory}/control-plane</control-plane.directory>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <skip>${skipTests}</skip>
            </configuration>
            <executions>
              <execution>
                <id>start-control-plane</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${control-plane.script}</executable>
                  <arguments>
                    <argument>up</argument>
                    <argument>${control-plane.directory}</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>stop-control-plane</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${control-plane.script}</executable>
                  <arguments>
                    <argument>down</argument>
                    <argument>${control-plane.directory}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>on-kubernetes</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>**/*Test.java</include>
                  </includes>
                  <!-- Each fault needs a new application context there. This also overrides -Dgroups. -->
                  <groups>!explore-faults &amp; !simulated-nodes</groups>
                  <classesDirectory>${project.build.outputDirectory}</classesDirectory>
                  <argLine>${tests.jit} -XX:+UseSerialGC -Xms512m -XX:MetaspaceSize=256m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</argLine>
                  <systemPropertyVariables>
                    <davit.test.kubeconfig>${control-plane.directory}/kubeconfig</davit.test.kubeconfig>
                    <davit.test.timeout>60s</davit.test.timeout>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
