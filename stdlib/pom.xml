<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.upg</groupId><artifactId>upg</artifactId><version>0.5.0-SNAPSHOT</version></parent>
  <artifactId>upg-stdlib</artifactId>
  <name>upg: standard library</name>

  <build>
    <plugins>
      <!-- Lists each file with its module, so that upg reads only the modules that a playbook uses. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>list-files</id>
            <phase>process-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <workingDirectory>${project.basedir}/src/main/resources/upg</workingDirectory>
              <arguments>
                <argument>-c</argument>
                <argument>grep -m 1 '^module ' ./*/*.upg | LC_ALL=C sort &gt; "$0"</argument>
                <argument>${project.build.outputDirectory}/upg/files.txt</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
