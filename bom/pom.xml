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

  <artifactId>valkey-operator-bom</artifactId>
  <packaging>pom</packaging>
  <name>Valkey Operator: bill of materials</name>
  <description>The versions of the libraries and of all that they are built with, from the parent's dependencyManagement.</description>
</project>
