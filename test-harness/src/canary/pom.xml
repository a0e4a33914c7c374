<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>com.gomomento.valkey.operator</groupId>
    <artifactId>valkey-operator</artifactId>
    <version>0.11.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>canary</artifactId>
  <name>Valkey Operator: canary</name>
  <description>Code that the compiler must refuse; check.sh tells whether it does. No module of the build.</description>
</project>
