package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.tests.check.Programs;
import dev.upg.tests.ci.ProjectCopy.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/new-files} decides what the linters check. */
final class NewFilesTest {
  @TempDir
  private Path folder;

  @Test
  void theNewScriptsOfThisProjectPassShellcheck() throws Exception {
    var project = new ProjectCopy(Programs.ROOT);
    assumeTrue(project.run("sh", "-c", "command -v shellcheck").code() == 0, "shellcheck isn't installed");
    var files = project.run(".ci/new-files");
    assertEquals(0, files.code(), files.output());
    var scripts = files.output().lines().filter(file -> !file.endsWith(".java"))
        .collect(Collectors.partitioningBy(file -> file.startsWith("stdlib/")));
    assertEquals(new Result(0, ""), shellcheck(project, List.of("--norc"), scripts.get(false)));
    // These are parts of commands, and have their own .shellcheckrc.
    assertEquals(new Result(0, ""), shellcheck(project, List.of(), scripts.get(true)));
  }

  private static Result shellcheck(ProjectCopy project, List<String> options, List<String> files) throws Exception {
    return project.run(Stream.of(List.of("env", "SHELLCHECK_OPTS=", "shellcheck"), options, List.of("--"), files)
        .flatMap(List::stream).toArray(String[]::new));
  }

  @Test
  void scriptsAreFoundByNameOrByTheirFirstLine() throws Exception {
    var project = project(List.of());
    project.write("a/fragment.sh", "echo\n");
    project.write("a/my script", "#!/usr/bin/env bash\n");
    project.write("a/strict", "#!/bin/sh -e\r\n");
    project.write("a/notes", "Start with\n#!/bin/sh\n");
    project.write("a/python", "#!/usr/bin/env python3\n");
    project.write("a/script.upg", "#!/bin/bash\n");
    project.write("a/target/Generated.java", "class Generated {}\n");
    assertEquals(new Result(0, "a/fragment.sh\na/my script\na/strict\n"), project.run(".ci/new-files"));
  }

  @Test
  void aNewFileIsCheckedEvenIfAnOldOneHasItsName() throws Exception {
    assertEquals(new Result(0, "b/Old.java\n"),
        project(List.of("a/Old.java"), "a/Old.java", "b/Old.java").run(".ci/new-files"));
  }

  @Test
  void aMovedFileStaysExempt() throws Exception {
    assertEquals(new Result(0, "b/New.java\n"),
        project(List.of("a/Old.java"), "b/Old.java", "b/New.java").run(".ci/new-files"));
  }

  @Test
  void theLineOfADeletedOrRenamedFileIsAnError() throws Exception {
    assertEquals(stale("a/Old.java"), project(List.of("a/Old.java"), "a/Renamed.java").run(".ci/new-files"));
  }

  @Test
  void aMoveIsNotGuessedAmongSeveralFiles() throws Exception {
    assertEquals(stale("a/Old.java"), project(List.of("a/Old.java"), "b/Old.java", "c/Old.java").run(".ci/new-files"));
  }

  private static Result stale(String file) {
    return new Result(1, ".ci/exempt.txt: " + file
        + " does not exist. If it has moved, write its new path there. Otherwise delete the line.\n");
  }

  private ProjectCopy project(List<String> exempt, String... files) throws Exception {
    var project = new ProjectCopy(folder).copy(".ci/new-files");
    project.write(".ci/exempt.txt", "# comment\r\n.ci/new-files\r\n\n" + String.join("\n", exempt));
    for (var file : files) {
      project.write(file, "class A {}\n");
    }
    return project;
  }
}
