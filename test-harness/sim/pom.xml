<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>com.gomomento.valkey.operator</groupId>
    <artifactId>valkey-operator</artifactId>
    <version>0.11.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>valkey-operator-simulator</artifactId>
  <name>Valkey Operator: simulator</name>
  <description>A deterministic world for the reconcile loop: Kubernetes and Valkey as models, on a virtual clock and one seed.</description>

  <properties>
    <!-- Thousands of worlds: here the optimising JIT earns its time. The file has the flags of ./dev sim. -->
    <test.jvm.args>@jvm.args --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.args>
    <!-- ./dev test runs these tests later than those of the other modules. -->
    <skipSimulatorTests>${skipUnitTests}</skipSimulatorTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-core</artifactId>
    </dependency>
    <!-- Only SimulatedKubernetes needs these two, to read manifests. ./dev sim runs without them. -->
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-k8s-adapter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>2.7</version>
    </dependency>
  </dependencies>

  <build>
    <finalName>simulator-${project.version}</finalName>
    <resources>
      <resource>
        <directory>../../deploy</directory>
        <includes>
          <include>catalog.yaml</include>
          <include>crds/*.yaml</include>
        </includes>
        <targetPath>com/gomomento/valkey/operator/sim/manifest</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skip>${skipSimulatorTests}</skip>
          <properties>
            <!-- Every test may run beside every other, because worlds share nothing. The tests' threads are a plain pool:
                 in a ForkJoinPool, a test that waits for its parallel stream would begin other tests meanwhile. -->
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.default = concurrent
              junit.jupiter.execution.parallel.config.strategy = dynamic
              junit.jupiter.execution.parallel.config.executor-service = WORKER_THREAD_POOL
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
