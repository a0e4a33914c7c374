<!-- Only says which jars BoundApplication needs. It is no module of the build. Spring Cloud Bindings 2.0.4 does not start on Spring Boot 4.2. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.gomomento.valkey</groupId>
  <artifactId>bound-application</artifactId>
  <version>0</version>
  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-redis</artifactId>
      <version>3.5.16</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-bindings</artifactId>
      <version>2.0.4</version>
    </dependency>
  </dependencies>
</project>
