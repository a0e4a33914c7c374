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

  <artifactId>valkey-operator-valkey-adapter</artifactId>
  <name>Valkey Operator: valkey-adapter</name>
  <description>One node's admin client, parsers, observer and executor, on sockets or Valkey GLIDE. Knows no Kubernetes.</description>

  <dependencies>
    <dependency>
      <groupId>com.gomomento.valkey.operator</groupId>
      <artifactId>valkey-operator-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.valkey</groupId>
      <artifactId>valkey-glide</artifactId>
      <classifier>${glide.classifier}</classifier>
    </dependency>
  </dependencies>

  <build>
    <finalName>valkey-adapter-${project.version}</finalName>
  </build>
</project>
