<?xml version="1.0" encoding="UTF-8"?>
<!-- A new project. prebuild.groovy replaces this file by the one in docs/guide/tutorial.md. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>shop</artifactId>
  <version>1.0</version>
</project>
