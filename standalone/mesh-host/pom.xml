<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mandala</groupId>
    <artifactId>mandala</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>mandala-mesh-host</artifactId>
  <name>Mandala: spores without Kubernetes</name>

  <dependencies>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-proxy</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
    </dependency>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-fuzz</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- A build without tests makes no test jars, and so must not ask for one. -->
      <id>test-jars</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-p2p</artifactId>
          <type>test-jar</type>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
