<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mandala</groupId>
    <artifactId>mandala</artifactId>
    <version>0.2.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>mandala-agent</artifactId>
  <name>Mandala: the rules for writing an Agent</name>

  <dependencies>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-crds</artifactId>
    </dependency>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-http</artifactId>
    </dependency>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-identity</artifactId>
    </dependency>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-kubernetes</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>
</project>
