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

  <artifactId>valkey-operator-custom-resources</artifactId>
  <name>Valkey Operator: custom-resources</name>
  <description>Typed classes of the six kinds for a fabric8 KubernetesClient, generated from the CRDs. The operator does not use them.</description>

  <dependencies>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>generator-annotations</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- ./dev runs several Mavens beside each other on what is already built. Those must not write the sources again. -->
      <id>generate</id>
      <activation>
        <property>
          <name>!maven.main.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>io.fabric8</groupId>
            <artifactId>java-generator-maven-plugin</artifactId>
            <version>7.7.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>generate</goal>
                </goals>
                <configuration>
                  <source>${project.basedir}/../deploy/crds</source>
                  <target>${project.build.directory}/generated-sources/java</target>
                  <!-- A tool that is older than the CRDs would otherwise drop the fields that it does not know. -->
                  <alwaysPreserveUnknown>true</alwaysPreserveUnknown>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <version>3.2.0</version>
            <executions>
              <execution>
                <!-- The generator would leave the classes of removed fields, and warn of each file that it overwrites. -->
                <id>delete-sources</id>
                <phase>initialize</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <delete dir="${project.build.directory}/generated-sources/java"/>
                  </target>
                </configuration>
              </execution>
              <execution>
                <!-- The generator writes for Jackson 2, but fabric8 8 reads with Jackson 3. Its pattern for times refuses fractions of
                     a second, which Jackson reads without a pattern. -->
                <id>adapt-sources</id>
                <phase>process-sources</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <fileset id="generated" dir="${project.build.directory}/generated-sources/java"/>
                    <replace encoding="UTF-8">
                      <fileset refid="generated"/>
                      <replacefilter token="com.fasterxml.jackson.databind.JsonDeserializer" value="tools.jackson.databind.ValueDeserializer"/>
                      <replacefilter token="com.fasterxml.jackson.databind" value="tools.jackson.databind"/>
                      <replacefilter token="com.fasterxml.jackson.core" value="tools.jackson.core"/>
                    </replace>
                    <replaceregexp match="@com.fasterxml.jackson.annotation.JsonFormat.*" replace="" flags="g" encoding="UTF-8">
                      <fileset refid="generated"/>
                    </replaceregexp>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
