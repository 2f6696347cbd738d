<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.orderingengine</groupId>
    <artifactId>ordering-engine-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ordering-engine-bom</artifactId>
  <packaging>pom</packaging>
  <name>Ordering Engine: BOM</name>
  <description>The bill of materials, which gives all modules of the ordering engine one version.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-core</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-in-memory-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-shop-import</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-jdbi-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-console</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-jackson</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.orderingengine</groupId>
        <artifactId>ordering-engine-stripe</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- The published pom has no parent, so it manages none of the libraries that this build uses. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <updatePomFile>true</updatePomFile>
          <pomElements>
            <dependencyManagement>interpolate</dependencyManagement>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
