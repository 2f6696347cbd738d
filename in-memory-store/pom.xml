<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.orderingengine</groupId>
    <artifactId>ordering-engine-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>ordering-engine-in-memory-store</artifactId>
  <name>Ordering Engine: in-memory store</name>
  <description>A store in memory for the ordering engine.</description>

  <properties>
    <!-- The demos need this module. -->
    <compile.phase>compile</compile.phase>
    <!-- The number of seeds that the simulations run -->
    <simulation.seeds>50</simulation.seeds>
    <repayments.seeds>10</repayments.seeds>
    <tests.jvms>2</tests.jvms>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.orderingengine</groupId>
      <artifactId>ordering-engine-core</artifactId>
    </dependency>
    <!-- For the JUnit extension. Applications provide JUnit 5.10 or newer themselves. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>io.orderingengine</groupId>
      <artifactId>ordering-engine-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The simulations rewrite the engine's bytecode to use virtual time and simulated threads. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Randomized tests run fewer seeds, except with -Dtests.full, which .ci/soak sets. -->
    <profile>
      <id>fewer-seeds</id>
      <activation>
        <property>
          <name>!tests.full</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <shelf.seeds>10</shelf.seeds>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <id>everything</id>
      <properties>
        <tests.none-alone>false</tests.none-alone>
        <argLine />
        <simulation.seeds>300</simulation.seeds>
        <repayments.seeds>30</repayments.seeds>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <!-- Runs all tests regardless of -Dgroups, because the store reads without locks, and only
                   this profile lets the JIT compiler fully optimize that code. -->
              <groups>any() | none()</groups>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Mutates the commands and totals of core, and runs MutationSuite against each mutant. -->
    <profile>
      <id>mutations</id>
      <properties>
        <mutations.classes>*.internal.command.order.*,*.internal.command.ledger.*,*.CouponIssuer,*.internal.history.TotalsQuery*,*.internal.history.OrderRevenue*</mutations.classes>
        <mutations.percent>90</mutations.percent>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
                <configuration>
                  <crossModule>true</crossModule>
                  <targetClasses>${mutations.classes}</targetClasses>
                  <targetTests>io.orderingengine.memory.MutationSuite</targetTests>
                  <mutationThreshold>${mutations.percent}</mutationThreshold>
                  <parseSurefireConfig>false</parseSurefireConfig>
                  <jvmArgs>-XX:TieredStopAtLevel=1,-XX:+UseSerialGC,-Xmx512m,-Djava.util.logging.config.file=../.mvn/test-logging.properties</jvmArgs>
                  <outputFormats>HTML,CSV</outputFormats>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <simulation.seeds>${simulation.seeds}</simulation.seeds>
            <repayments.seeds>${repayments.seeds}</repayments.seeds>
            <java.util.logging.config.file>../.mvn/test-logging.properties</java.util.logging.config.file>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
