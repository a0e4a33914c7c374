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

  <artifactId>valkey-operator-k8s-adapter</artifactId>
  <name>Valkey Operator: k8s-adapter</name>
  <description>Custom resources, watches, observer and executor. fabric8 supplies the configuration, HTTP and the models of new objects. Knows no Valkey.</description>

  <dependencies>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
      <exclusions>
        <!-- fabric8's default HTTP client. This module uses the JDK's instead. -->
        <exclusion>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-httpclient-vertx-5</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-httpclient-jdk</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.cronutils</groupId>
      <artifactId>cron-utils</artifactId>
      <version>9.2.1</version>
    </dependency>
  </dependencies>

  <build>
    <finalName>k8s-adapter-${project.version}</finalName>
  </build>
</project>
