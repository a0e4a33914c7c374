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

  <artifactId>operator-app</artifactId>
  <name>Valkey Operator: operator-app</name>
  <description>Main, configuration and wiring. Decides nothing.</description>

  <dependencies>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-logging</artifactId>
    </dependency>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-valkey-adapter</artifactId>
    </dependency>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-k8s-adapter</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-core</artifactId>
      <version>${prometheus.version}</version>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exporter-httpserver</artifactId>
      <version>${prometheus.version}</version>
      <exclusions>
        <!-- Protobuf, 2 MB. The text formats are in another library. -->
        <exclusion>
          <groupId>io.prometheus</groupId>
          <artifactId>prometheus-metrics-exposition-formats</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The image contains the jar and this folder unchanged. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>collect-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- The operator builds no object of these API groups from a model, and reads none into one. -->
              <excludeArtifactIds>
                kubernetes-model-admissionregistration, kubernetes-model-apiextensions, kubernetes-model-apps,
                kubernetes-model-autoscaling, kubernetes-model-batch, kubernetes-model-certificates,
                kubernetes-model-discovery, kubernetes-model-events, kubernetes-model-extensions,
                kubernetes-model-flowcontrol, kubernetes-model-gatewayapi, kubernetes-model-metrics, kubernetes-model-node,
                kubernetes-model-rbac, kubernetes-model-resource, kubernetes-model-scheduling, kubernetes-model-storageclass
              </excludeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
