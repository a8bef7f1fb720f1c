<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mandala</groupId>
    <artifactId>mandala</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>mandala-tests</artifactId>
  <name>Mandala: tests of the whole system</name>

  <properties>
    <mandala.home>${project.basedir}/..</mandala.home>
  </properties>

  <dependencies>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-mesh-host</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-admin</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-peer</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
    <dependency>
      <groupId>network.mandala</groupId>
      <artifactId>mandala-fixtures</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The end to end tests need a cluster with Mandala in it, in KUBECONFIG: ./mandala test provides it. -->
      <id>end-to-end</id>
      <activation>
        <property>
          <name>mandala.e2e.skip</name>
          <value>false</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <!-- They use the cluster and the configuration folder that ./mandala test installed with. -->
              <environmentVariables combine.self="override"/>
              <systemPropertyVariables>
                <mandala.home>${mandala.home}</mandala.home>
                <mandala.imageBuilder>${mandala.home}/dev/images/build.sh</mandala.imageBuilder>
              </systemPropertyVariables>
              <properties>
                <!-- Each class has a project of its own; what disturbs the whole cluster is marked as isolated.
                     Without max-pool-size, JUnit starts another class whenever one waits for a future. -->
                <configurationParameters>
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.mode.default = same_thread
                  junit.jupiter.execution.parallel.mode.classes.default = concurrent
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = 4
                  junit.jupiter.execution.parallel.config.fixed.max-pool-size = 4
                  junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
                  junit.jupiter.execution.timeout.test.method.default = 25 m
                  junit.jupiter.execution.timeout.lifecycle.method.default = 15 m
                  junit.jupiter.execution.timeout.thread.mode.default = SEPARATE_THREAD
                  junit.jupiter.execution.timeout.threaddump.enabled = true
                </configurationParameters>
              </properties>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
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
          <artifactId>mandala-cli</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-crds</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-p2p</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-network</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-bridge</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>ch.qos.logback</groupId>
              <artifactId>logback-classic</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-ledger</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-gateway</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>ch.qos.logback</groupId>
              <artifactId>logback-classic</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-operator</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>ch.qos.logback</groupId>
              <artifactId>logback-classic</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-operator</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>network.mandala</groupId>
          <artifactId>mandala-wallet</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <!-- A caller with a key, and the published clients; nothing of the bridge itself. -->
          <groupId>network.mandala</groupId>
          <artifactId>mandala-bridge</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>**/e2e/**</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
