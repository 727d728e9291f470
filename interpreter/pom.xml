<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.upg</groupId><artifactId>upg</artifactId><version>0.5.0-SNAPSHOT</version></parent>
  <artifactId>upg-interpreter</artifactId>
  <name>upg: interpreter</name>
  <properties><picocli.source>${project.build.directory}/picocli</picocli.source></properties>
  <dependencies>
    <dependency><groupId>dev.upg</groupId><artifactId>upg-grammar</artifactId></dependency>
    <dependency><groupId>dev.upg</groupId><artifactId>upg-stdlib</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>com.hierynomus</groupId><artifactId>sshj</artifactId></dependency>
    <dependency><groupId>com.dolphindb</groupId><artifactId>dolphindb-javaapi</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>org.eclipse.lsp4j</groupId><artifactId>org.eclipse.lsp4j</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <!-- A second kind of server for the tests of the SSH client. -->
    <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId></dependency>
    <dependency><groupId>com.contrastsecurity</groupId><artifactId>java-sarif</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <!-- Only the version is filled in; pages of `upg explain` are full of ${…} of the language. -->
      <resource><directory>src/main/resources</directory><filtering>true</filtering><includes><include>upg.properties</include></includes></resource>
      <resource><directory>src/main/resources</directory><excludes><exclude>upg.properties</exclude><exclude>node/**</exclude></excludes></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>net.revelc.code.formatter</groupId>
        <artifactId>formatter-maven-plugin</artifactId>
        <executions><execution><phase>process-sources</phase><goals><goal>${formatter.goal}</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>picocli</id>
            <phase>process-sources</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <compileSourceRoots><root>${picocli.source}</root></compileSourceRoots>
              <compilerArgs combine.self="override"><arg>-Xlint:none</arg><arg>-J-XX:TieredStopAtLevel=1</arg></compilerArgs>
              <showWarnings>false</showWarnings>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- What tests share (golden files, the printer of trees), for the module of tests. -->
          <execution><id>shared-tests</id><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Its jar is for Java 5, and java keeps no such classes in the file for fast starts: compiled anew from its source,
               picocli saves each start a third of its time. -->
          <execution>
            <id>picocli-source</id>
            <phase>generate-sources</phase>
            <goals><goal>unpack-dependencies</goal></goals>
            <configuration>
              <includeArtifactIds>picocli</includeArtifactIds>
              <classifier>sources</classifier>
              <includes>picocli/CommandLine.java</includes>
              <outputDirectory>${picocli.source}</outputDirectory>
            </configuration>
          </execution>
          <!-- LSP4J's jars are signed, and Java would verify them at every start of `upg lsp`. So its classes and its license notice go into upg.jar. -->
          <execution>
            <id>lsp4j</id>
            <phase>process-classes</phase>
            <goals><goal>unpack-dependencies</goal></goals>
            <configuration>
              <includeGroupIds>org.eclipse.lsp4j</includeGroupIds>
              <includes>org/**,about.html</includes>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <!-- The jar gets the scripts for nodes in their compact form only. -->
          <execution>
            <id>node-scripts</id>
            <phase>compile</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>-classpath</argument><argument>${project.build.outputDirectory}</argument>
                <argument>dev.upg.transport.host.ScriptCompactor</argument>
                <argument>${project.basedir}/src/main/resources/node</argument><argument>${project.build.outputDirectory}</argument>
              </arguments>
            </configuration>
          </execution>
          <!-- What the library's functions do, so that lint needn't analyze their bodies at each start. -->
          <execution>
            <id>library-facts</id>
            <phase>process-classes</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument><argument>-XX:+UseSerialGC</argument><argument>-Xss16m</argument>
                <argument>-classpath</argument><classpath/>
                <argument>dev.upg.lint.LibraryFactsWriter</argument>
                <argument>${project.build.outputDirectory}</argument>
              </arguments>
            </configuration>
          </execution>
          <!-- The tests talk to a real OpenSSH server: installs one where that can be done. -->
          <execution>
            <id>setup</id>
            <phase>generate-test-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${maven.multiModuleProjectDirectory}/.ci/setup</executable>
              <skip>${maven.test.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <finalName>upg</finalName>
  </build>
</project>
