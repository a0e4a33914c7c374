<?xml version="1.0" encoding="UTF-8"?>
<!-- Programs that depend on this library by its first name get it under the present one. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.gomomento.valkey.operator</groupId>
  <artifactId>logging</artifactId>
  <version>0.7.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <distributionManagement>
    <relocation>
      <artifactId>valkey-operator-logging</artifactId>
    </relocation>
  </distributionManagement>
</project>
