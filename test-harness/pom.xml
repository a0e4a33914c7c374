<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>com.gomomento.valkey.operator</groupId>
    <artifactId>valkey-operator</artifactId>
    <version>0.11.0-SNAPSHOT</version>
  </parent>

  <artifactId>test-harness</artifactId>
  <name>Valkey Operator: test-harness</name>
  <description>Real local Kubernetes, scenarios, invariant checks and benchmarks.</description>

  <properties>
    <!-- ./dev test runs these tests beside the scenarios. -->
    <skipHarnessTests>${skipUnitTests}</skipHarnessTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>operator-app</artifactId>
    </dependency>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-mover</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-custom-resources</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skip>${skipHarnessTests}</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Integration tests (*IT) on real parts. "./dev test it" brings the parts up, compiles the tests once, and then runs
           the executions below by their ids, some beside each other: mvn -P it ... failsafe:integration-test@ID -->
      <id>it</id>
      <properties>
        <it.execution>named</it.execution>
        <skipITs>false</skipITs>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <reportsDirectory>${project.build.directory}/failsafe-reports/${it.execution}</reportsDirectory>
              <summaryFile>${project.build.directory}/failsafe-reports/${it.execution}/failsafe-summary.xml</summaryFile>
              <failIfNoTests>true</failIfNoTests>
              <tempDir>failsafe-${it.execution}</tempDir>
              <!-- The file system's order differs from one checkout to the next, and scenarios share their Kubernetes. -->
              <runOrder>alphabetical</runOrder>
              <properties>
                <!-- Only classes that say so run beside others: scenarios wait most of their time. -->
                <configurationParameters>
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = 4
                  junit.jupiter.execution.parallel.config.executor-service = WORKER_THREAD_POOL
                </configurationParameters>
              </properties>
            </configuration>
            <executions>
              <execution>
                <!-- What needs server processes and no Kubernetes. -->
                <id>servers</id>
                <configuration>
                  <includes>
                    <include>**/valkey/*IT.java</include>
                    <include>**/mover/*IT.java</include>
                    <include>**/conformance/ConformanceIT.java</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <!-- What needs Kubernetes and no operator, which would answer the tests' objects. -->
                <id>parts</id>
                <configuration>
                  <includes>
                    <include>**/crd/*IT.java</include>
                    <include>**/kubernetes/*IT.java</include>
                    <include>**/conformance/*IT.java</include>
                  </includes>
                  <excludes>
                    <exclude>**/conformance/ConformanceIT.java</exclude>
                  </excludes>
                </configuration>
              </execution>
              <execution>
                <!-- Whatever no other execution names, so that a new test is never left out. -->
                <id>scenarios</id>
                <configuration>
                  <excludes>
                    <exclude>**/valkey/*IT.java</exclude>
                    <exclude>**/mover/*IT.java</exclude>
                    <exclude>**/crd/*IT.java</exclude>
                    <exclude>**/kubernetes/*IT.java</exclude>
                    <exclude>**/conformance/*IT.java</exclude>
                  </excludes>
                  <excludedGroups>main,disturbs-operator</excludedGroups>
                  <systemPropertyVariables>
                    <junit.jupiter.testclass.order.default>com.gomomento.valkey.operator.harness.LongestFirst</junit.jupiter.testclass.order.default>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <!-- The first day of the listed week that begins with the production guides. Fresh weeks run nightly. -->
                <id>week</id>
                <configuration>
                  <includes>
                    <include>**/Soak.java</include>
                  </includes>
                  <environmentVariables>
                    <VALKEY_OPERATOR_SOAK_SEED>999000000</VALKEY_OPERATOR_SOAK_SEED>
                    <VALKEY_OPERATOR_SOAK_DAYS>1</VALKEY_OPERATOR_SOAK_DAYS>
                  </environmentVariables>
                </configuration>
              </execution>
              <execution>
                <id>main</id>
                <configuration>
                  <groups>main</groups>
                  <environmentVariables>
                    <VALKEY_OPERATOR_IT_CONFINED>1</VALKEY_OPERATOR_IT_CONFINED>
                  </environmentVariables>
                </configuration>
              </execution>
              <execution>
                <id>tour</id>
                <configuration>
                  <includes>
                    <include>**/TourIT.java</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>disturbances</id>
                <configuration>
                  <groups>disturbs-operator</groups>
                  <excludedGroups>main,disturbs-kubernetes</excludedGroups>
                </configuration>
              </execution>
              <execution>
                <id>outages</id>
                <configuration>
                  <groups>disturbs-kubernetes</groups>
                  <excludedGroups>main</excludedGroups>
                  <excludes>
                    <exclude>**/TourIT.java</exclude>
                  </excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
