<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.upg</groupId>
  <artifactId>upg</artifactId>
  <version>0.5.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>upg</name>
  <description>A small, statically checked language for rolling upgrades of distributed databases.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>grammar</module>
    <module>stdlib</module>
    <module>interpreter</module>
    <module>interpreter/clusters</module>
    <module>tests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <antlr.version>4.13.2</antlr.version>
    <auto-service.version>1.1.1</auto-service.version>
    <errorprone.version>2.54.0</errorprone.version>
    <junit.version>6.1.3</junit.version>
    <jqwik.version>1.10.1</jqwik.version>
    <!-- `format` rewrites the sources; CI (profile below) only looks and fails. -->
    <formatter.goal>format</formatter.goal>
    <maven.test.skip>false</maven.test.skip>
    <!-- Passed on to the tests; true rewrites golden files and still fails the run. -->
    <golden.update>false</golden.update>
    <!-- Which tests run, by their tags: the gate has a profile below, and .ci/sweep runs the others. -->
    <tests.wanted/>
    <tests.left.out>gate | thorough | servers | rehearsals</tests.left.out>
    <tests.named/>
    <!-- The seed of all random test input and of the rehearsed points. -->
    <seed>1</seed>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.upg</groupId><artifactId>upg-grammar</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.upg</groupId><artifactId>upg-stdlib</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.upg</groupId><artifactId>upg-interpreter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.upg</groupId><artifactId>upg-clusters</artifactId><version>${project.version}</version></dependency>
      <!-- The parser generated from grammar/ needs it. -->
      <dependency><groupId>org.antlr</groupId><artifactId>antlr4-runtime</artifactId><version>${antlr.version}</version></dependency>
      <!-- SSH client: the fastest start and the fewest threads of the Java ones measured; its optional BouncyCastle is left out, the JDK does all key types we need. -->
      <dependency><groupId>com.hierynomus</groupId><artifactId>sshj</artifactId><version>0.50.0</version></dependency>
      <!-- DolphinDB: the vendor's client, for its protocol, types and logins. Left out: its own logging, and what only its compression and bulk loading use. -->
      <dependency>
        <groupId>com.dolphindb</groupId><artifactId>dolphindb-javaapi</artifactId><version>3.00.3.1</version>
        <exclusions>
          <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion>
          <exclusion><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
          <exclusion><groupId>org.javatuples</groupId><artifactId>javatuples</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- The official driver, for runs that are stored in PostgreSQL. Its annotations are needed only to compile the driver itself. -->
      <dependency>
        <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version>
        <exclusions><exclusion><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Silences sshj's and MINA's logging: what a person must know is in our own failures. -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.20</version></dependency>
      <!-- MINA asks for 1.7, which would not find the silent logger and would say so on stderr. -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version></dependency>
      <!-- Edit distance for "did you mean". -->
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId><version>1.15.0</version></dependency>
      <!-- The differences that `upg fmt` and `upg lint` show. -->
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>4.18</version></dependency>
      <!-- `upg lsp`: the messages and transport of the Language Server Protocol. -->
      <dependency><groupId>org.eclipse.lsp4j</groupId><artifactId>org.eclipse.lsp4j</artifactId><version>1.0.0</version><scope>provided</scope></dependency>
      <!-- LSP4J accepts a range of Gson versions; a fixed one keeps the build reproducible. -->
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <!-- Command line: subcommands, typed options, help. -->
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version><scope>provided</scope></dependency>
      <!-- JSON: what the databases answer, and our own machine-readable output. The BOM keeps all its jars at one release. -->
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>3.3.1</version><type>pom</type><scope>import</scope></dependency>
      <!-- Ansible's YAML inventories and variable files. -->
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.7</version></dependency>
      <!-- SSH servers on loopback, in-process: the hosts of practice clusters and tests. -->
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId><version>2.21.0</version></dependency>
      <!-- Writes the file for ServiceLoader at build time, so a new practice cluster is added to no list. -->
      <dependency><groupId>com.google.auto.service</groupId><artifactId>auto-service-annotations</artifactId><version>${auto-service.version}</version><scope>provided</scope></dependency>
      <!-- @Nullable, which NullAway checks. Nothing reads it at run time. -->
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version><scope>provided</scope></dependency>
      <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
      <!-- .ci/job starts the sweep's tests with it, two at a time. -->
      <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
      <!-- Property-based tests of parsers, quoting and the model. -->
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version><scope>test</scope></dependency>
      <!-- What we write for machines is held against its JSON schema: our own, and OASIS' schema of SARIF, which the second one brings along. -->
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>3.0.9</version><scope>test</scope></dependency>
      <dependency>
        <groupId>com.contrastsecurity</groupId><artifactId>java-sarif</artifactId><version>2.0</version><scope>test</scope>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Holds which package may import which. -->
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version><scope>test</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.antlr</groupId><artifactId>antlr4-maven-plugin</artifactId><version>${antlr.version}</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial</arg>
              <arg>-Werror</arg>
              <!-- Over before the second compiler has paid for itself, like the tests: half of the processor time. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- The reports name a parameterized test's case, so .ci/skipped can list it. -->
            <statelessTestsetReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5Xml30StatelessReporter">
              <usePhrasedTestCaseMethodName>true</usePhrasedTestCaseMethodName>
            </statelessTestsetReporter>
            <!-- As above. .ci/job has the same options. -->
            <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xss16m</argLine>
            <!-- Java takes the encoding of file names from the locale, and a login may have none. -->
            <environmentVariables><LANG>C.UTF-8</LANG></environmentVariables>
            <excludedEnvironmentVariables>LC_ALL,LC_CTYPE</excludedEnvironmentVariables>
            <groups>${tests.wanted}</groups>
            <excludedGroups>${tests.left.out}</excludedGroups>
            <systemPropertyVariables>
              <golden.update>${golden.update}</golden.update>
              <upg.root>${maven.multiModuleProjectDirectory}</upg.root>
              <seed>${seed}</seed>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>net.revelc.code.formatter</groupId>
          <artifactId>formatter-maven-plugin</artifactId>
          <version>2.29.0</version>
          <configuration>
            <configFile>${maven.multiModuleProjectDirectory}/.mvn/java-format.xml</configFile>
            <lineEnding>LF</lineEnding>
            <skipJsFormatting>true</skipJsFormatting>
            <skipHtmlFormatting>true</skipHtmlFormatting>
            <skipXmlFormatting>true</skipXmlFormatting>
            <skipJsonFormatting>true</skipJsonFormatting>
            <skipCssFormatting>true</skipCssFormatting>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- .ci/results must see only the tests of this build. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>old-reports</id>
            <phase>process-test-classes</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/surefire-reports</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>maven-version</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>upg needs Maven 3.10 or newer, but this is ${maven.version}. Get it from https://maven.apache.org/download.cgi</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Finds a JDK of 25 or newer by itself, whatever JDK Maven itself runs on; the newest one wins. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration>
              <version>[25,)</version>
              <useJdk>Never</useJdk>
              <comparator>version,lts,current,env,vendor</comparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For .package/build: the SBOM. interpreter/clusters has the rest of this profile. -->
    <profile>
      <id>notices</id>
      <properties><notices>${maven.multiModuleProjectDirectory}/target/notices</notices></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version>
            <inherited>false</inherited>
            <executions><execution><phase>compile</phase><goals><goal>makeAggregateBom</goal></goals></execution></executions>
            <configuration>
              <projectType>application</projectType>
              <includeProvidedScope>false</includeProvidedScope>
              <outputFormat>json</outputFormat>
              <outputDirectory>${notices}</outputDirectory>
              <outputReactorProjects>false</outputReactorProjects>
              <skipAttach>true</skipAttach>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Checks of new code and of the dependencies. `./upg` builds without tests, so it neither downloads nor runs them. -->
    <profile>
      <id>lint</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <build>
        <plugins>
          <!-- Maven picks the nearest version of a library, which may be older than another library needs. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>upper-bounds</id>
                <goals><goal>enforce</goal></goals>
                <configuration><rules><requireUpperBoundDeps/></rules></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>link-new-java</id>
                <phase>process-test-resources</phase>
                <goals><goal>exec</goal></goals>
                <configuration><executable>${maven.multiModuleProjectDirectory}/.ci/link-new-java</executable></configuration>
              </execution>
            </executions>
          </plugin>
          <!-- Compiles the new files a second time, with Error Prone, and the main ones with NullAway too. As part of the first
               compilation, the checks would be skipped whenever `./upg` had already built the classes. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>lint-main</id>
                <phase>process-test-classes</phase>
                <goals><goal>testCompile</goal></goals>
                <configuration>
                  <compileSourceRoots><root>${project.build.directory}/lint/main</root></compileSourceRoots>
                  <outputDirectory>${project.build.directory}/lint/main-classes</outputDirectory>
                  <proc>none</proc>
                  <annotationProcessorPaths combine.self="override">
                    <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                    <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>0.14.4</version></path>
                  </annotationProcessorPaths>
                  <compilerArgs combine.self="override">
                    <arg>-J-XX:VMOptionsFile=${maven.multiModuleProjectDirectory}/.mvn/error-prone-jvm.options</arg>
                    <arg>-XDcompilePolicy=simple</arg><arg>--should-stop=ifError=FLOW</arg><arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Werror</arg>
                    <arg>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.upg -XepOpt:NullAway:JSpecifyMode=true</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>lint-test</id>
                <phase>process-test-classes</phase>
                <goals><goal>testCompile</goal></goals>
                <configuration>
                  <compileSourceRoots><root>${project.build.directory}/lint/test</root></compileSourceRoots>
                  <outputDirectory>${project.build.directory}/lint/test-classes</outputDirectory>
                  <proc>none</proc>
                  <annotationProcessorPaths combine.self="override">
                    <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  </annotationProcessorPaths>
                  <compilerArgs combine.self="override">
                    <arg>-J-XX:VMOptionsFile=${maven.multiModuleProjectDirectory}/.mvn/error-prone-jvm.options</arg>
                    <arg>-XDcompilePolicy=simple</arg><arg>--should-stop=ifError=FLOW</arg><arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Werror</arg>
                    <arg>-Xplugin:ErrorProne</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The tests that .ci/run adds to the regular ones. `mvn -B verify -P gate` -->
    <profile>
      <id>gate</id>
      <properties>
        <tests.wanted>gate</tests.wanted>
        <tests.left.out/>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration><systemPropertyVariables><rehearse>--points 1</rehearse></systemPropertyVariables></configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- `mvn -B verify -Dtest=NAME`: a test of any kind, in whichever module it is. -->
    <profile>
      <id>one-test</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <tests.left.out/>
        <tests.named>${test}</tests.named>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <profile>
      <id>ci</id>
      <activation><property><name>env.CI</name></property></activation>
      <properties><formatter.goal>validate</formatter.goal></properties>
    </profile>
  </profiles>
</project>
