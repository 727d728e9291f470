package dev.upg.tests.harm;

import static dev.upg.tests.harm.Installation.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive or a rollback replaces only what is the server's. */
@Gate
class ArchiveOwnershipTest {
  private static final String REPLACE = "package.replace(node, archive, node.home)";
  private static final String ROLL_BACK = "package.put_back(node, package.previous(node, node.home) ?? \"\", node.home)";
  private static final String PREFLIGHT = """
      let server = service.Service(node, "kv", node.home, ["kv"])
      report.require_none(service.check_release([server], service.Release(version("2"), archive), room: 0B))
      """;

  private Installation kv;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    kv = new Installation(folder, "package", "report", "service");
    kv.shell("program bin/kv; file lib/kv-1.0.jar");
    kv.pack("program bin/kv; file lib/kv-2.0.jar lib/web/data/a.json data/README; mkdir -p var/state logs");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      program bin/node_exporter                                   | other-programs | HOME/bin/node_exporter
      program bin/kv_exporter                                     | other-programs | HOME/bin/kv_exporter
      file bin/tool; chmod +x bin/tool                            | other-programs | HOME/bin/tool
      program "lib/my tools/back up"                              | other-programs | HOME/lib/my tools/back up
      program ../tool; ln -s ../../tool bin/tool                  | other-programs | HOME/bin/tool
      file lib/libother.so.3                                      | other-programs | HOME/lib/libother.so.3
      file data/table                                             | moves-data     | HOME/data/table
      file data/commitlog/CommitLog-7.log                         | moves-data     | HOME/data/commitlog/CommitLog-7.log
      file lib/data/log/segment                                   | moves-data     | HOME/lib/data/log/segment
      file var/other/settings                                     | moves-data     | HOME/var/other/settings
      file var/state/1/table                                      | moves-data     | HOME/var/state/1/table
      file bin/dump.rdb                                           | moves-data     | HOME/bin/dump.rdb
      file lib/store/000007.sst                                   | moves-data     | HOME/lib/store/000007.sst
      file ../disk/table; ln -s ../disk data                      | moves-data     | HOME/data/table
      file ../disk/PG_VERSION; ln -s ../../disk lib/main          | moves-data     | HOME/lib/main/PG_VERSION
      file ../downloads/other.tar.gz; ln -s ../downloads .packages | linked-store  | HOME/.packages
      """)
  void thePreflightAndTheInstallationRefuse(String layout, String code, String path) throws Exception {
    kv.shell(layout);
    var before = kv.files();
    assertHas(kv.run(PREFLIGHT), "[" + code + "]", path);
    assertHas(kv.run(REPLACE), "[" + code + "]", path);
    assertEquals(before, kv.files());
    assertFalse(Files.exists(kv.home().resolve(".packages/new.tar.gz")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"chmod -R 755 .; file lib/dropped.jar; chmod +x lib/dropped.jar",
      "file logs/kv.log bin/nohup.out lib/NOTICE lib/web/data/a.1f3e.json var/log/kv.log",
      "program bin/kv.old bin/kv-1.0",
      "program tools/other; file db/1.sst",
      "program ../shared/kv ../shared/other; rm -r bin; ln -s ../shared bin"})
  void whatIsTheServersOrStaysIsNoObstacle(String layout) throws Exception {
    kv.shell(layout);
    assertEquals("", kv.run(PREFLIGHT + REPLACE));
    assertHas(kv.shell("cat bin/kv"), "new");
  }

  @Test
  void noFindingCanBeAccepted() throws Exception {
    kv.shell("program bin/other; file data/table");
    assertEquals("[false, false]", kv.run(
        "say \"${package.check_replace(node, archive, node.home).map(finding -> finding.acceptable)}\""));
  }

  /** Root can read any directory, so the shell that {@code find} starts for that check is a stand-in. */
  @Test
  void aClosedDirectoryIsRefused() throws Exception {
    LibraryScript.program(kv.home().resolveSibling("tools/sh"), "echo closed ./lib");
    kv.setPrelude("PATH='" + kv.home().resolveSibling("tools") + "':$PATH");
    assertHas(kv.run("report.require_none(package.check_replace(node, archive, node.home))"),
        "can't check what is in HOME/lib", "[not-readable]");
  }

  @Test
  void aDamagedArchiveIsRefused() throws Exception {
    kv.shell("truncate -s -9 ../new.tar.gz");
    assertEquals("[damaged-archive false]",
        kv.run("say \"${package.check_archive(archive).map(one -> \"${one.code} ${one.acceptable}\")}\""));
  }

  @Test
  void aFileThatAProcessWritesIsDataWhateverItsNameAndEvenIfTheArchiveHasIt() throws Exception {
    kv.pack("program bin/kv; file lib/journal");
    var writer = new ProcessBuilder("sh", "-c", "exec 3>> lib/journal; echo open; exec cat")
        .directory(kv.home().toFile())
        .start();
    try {
      assertEquals('o', writer.getInputStream().read());
      assertHas(kv.run(PREFLIGHT), "[moves-data]", "HOME/lib/journal");
    } finally {
      writer.destroyForcibly();
    }
  }

  @Test
  void aDatabaseThatWasPackedByMistakeDoesNotReplaceTheServers() throws Exception {
    kv.pack("program bin/kv; file dump.rdb");
    kv.shell("file dump.rdb");
    assertHas(kv.run(REPLACE), "[moves-data]", "HOME/dump.rdb");
  }

  @Test
  void whatAppearsAfterTheUploadIsFoundBeforeTheSwap() throws Exception {
    assertEquals("", kv.run("package.place(node, archive, node.home)"));
    kv.shell("program bin/other");
    var before = kv.files();
    assertHas(kv.run(REPLACE), "new.tar.gz was not installed", "[other-programs]");
    assertEquals(before, kv.files());
  }

  @Test
  void aCarriedProgramIsKeptAndNeverBecomesTheServers() throws Exception {
    kv.shell("program bin/other");
    assertEquals("", kv.run("package.replace(node, archive, node.home, carry: [\"bin/other\"])"));
    assertHas(kv.shell("cat bin/other"), "old");
    kv.pack("program bin/kv; file lib/kv-3.0.jar");
    assertHas(kv.run(REPLACE), "[other-programs]", "HOME/bin/other");
  }

  @Test
  void aProgramThatTheVendorHasDroppedMayGo() throws Exception {
    kv.shell("program bin/old-tool");
    kv.pack("program bin/kv bin/new-tool");
    assertEquals("", kv.run("package.replace(node, archive, node.home, replaceable: \"^bin/old-tool$\")"));
    kv.pack("program bin/kv");
    assertEquals("", kv.run(REPLACE));
    assertEquals("kv", kv.shell("ls bin"));
  }

  @Test
  void aRollbackRemovesTheProgramsOfTheArchiveAndNoOthers() throws Exception {
    kv.pack("program bin/kv bin/new-tool");
    assertEquals("", kv.run(REPLACE));
    kv.shell("program bin/other");
    var before = kv.files();
    assertHas(kv.run(ROLL_BACK), "installed: HOME/bin/other. ", "[other-programs]");
    assertHas(kv.run("""
        let server = service.Service(node, "kv", node.home, ["kv"])
        let release = service.Release(version("1"), kind: "rollback")
        report.require_none(server.check_rollback(release, version("2"), directory -> version("1"), []))
        """), "[other-programs]");
    assertEquals(before, kv.files());
    // Earlier releases of upg kept no list.
    kv.shell("rm bin/other .packages/installed");
    assertEquals("", kv.run(ROLL_BACK));
    assertEquals("kv", kv.shell("ls bin"));
  }

  @Test
  void aFileOfADebianPackageIsRefusedUnderAnyPath() throws Exception {
    kv.shell("""
        ln -s "$PWD" ../alias; cd ..; mkdir -p dpkg/info dpkg/updates
        printf 'Package: kv-server\\nStatus: install ok installed\\nVersion: 1\\nArchitecture: all\\n' > dpkg/status
        printf '%s\\n' "$PWD/alias/bin" "$PWD/alias/bin/kv" > dpkg/info/kv-server.list
        """);
    kv.setPrelude("export DPKG_ADMINDIR='" + kv.home().resolveSibling("dpkg") + "'");
    var refusal = "files of the package kv-server: HOME/bin. If that is the server's package, use `packages`";
    assertHas(kv.run(PREFLIGHT), refusal);
    assertHas(kv.run("package.place(node, archive, node.home)"), refusal);
    assertFalse(Files.exists(kv.home().resolve(".packages")));
    kv.shell("echo damaged > ../dpkg/status");
    assertHas(kv.run(REPLACE), "dpkg-query can't read its database");
  }

  @Test
  void dpkgIsSearchedOnlyIfItListsSuchAPath() throws Exception {
    kv.shell("""
        cd ..; mkdir -p dpkg/info dpkg/updates spy
        printf 'Package: kv-server\\nStatus: install ok installed\\nVersion: 1\\nArchitecture: all\\n' > dpkg/status
        printf '%s\\n' /usr/bin /usr/bin/kv > dpkg/info/kv-server.list
        printf '#!/bin/sh\\necho "$1" >> %s/spy/calls; exec /usr/bin/dpkg-query "$@"\\n' "$PWD" > spy/dpkg-query
        chmod +x spy/dpkg-query
        """);
    var above = kv.home().getParent();
    kv.setPrelude("export DPKG_ADMINDIR='" + above + "/dpkg' PATH='" + above + "/spy':$PATH");
    assertEquals("", kv.run(PREFLIGHT));
    assertEquals("--show", kv.shell("sort -u ../spy/calls"));
    kv.shell("echo \"$(pwd -P)/bin/kv\" >> ../dpkg/info/kv-server.list");
    assertHas(kv.run(PREFLIGHT), "files of the package kv-server: HOME/bin");
    kv.shell(": > ../dpkg/info/kv-server.list; echo damaged > ../dpkg/status");
    assertHas(kv.run(PREFLIGHT), "dpkg-query can't read its database");
  }

  /** It only reads this machine's directories. */
  @ParameterizedTest
  @CsvSource({"/usr, /usr/bin", "/usr/local, /usr/local/bin", "/, /bin", "/usr/bin/.., /usr/bin",
      "/proc/self/root/usr/local, /usr/local/bin"})
  void aSystemDirectoryIsRefusedWithoutAdviceToGainTheRight(String home, String directory) throws Exception {
    var said = kv.run(PREFLIGHT.replace("node.home", "\"" + home + "\""));
    assertHas(said, "[system-directory]", " " + directory + ",", "use `packages`");
    assertFalse(said.contains("ansible_become"), said);
  }

  @Test
  void aServerInASharedPrefixGetsOnlyItsOwnFilesAndNoMountIsMovedOrEmptied() throws Exception {
    kv.shell("program ../etcd/etcd ../etcd/etcdctl; tar czf ../etcd.tar.gz -C .. etcd; mkdir lib/disk");
    var output = kv.runWithMounts("""
        mount -t tmpfs none /usr/local; program /usr/local/bin/kv /usr/local/bin/etcd
        mount -t tmpfs none lib/disk
        mkdir -p /usr/local/bin/.packages/old-1/disk; mount -t tmpfs none /usr/local/bin/.packages/old-1/disk
        text=precious file /usr/local/bin/.packages/old-1/disk/table
        """, """
        try { package.replace(node, archive, "/usr/local") } rescue refusal { say refusal }
        try { package.replace(node, archive, node.home, carry: ["lib"]) } rescue refusal { say refusal }
        package.replace(node, "etcd.tar.gz", "/usr/local/bin", keep: 0)
        """, "ls /usr/local/bin | xargs; cat /usr/local/bin/.packages/old-1/disk/table");
    assertHas(output, "[system-directory]", "the mount point HOME/lib/disk", "[mount-point]",
        "\netcd etcdctl kv\nprecious");
  }

  @Test
  void anArchiveThatOnlyTarCanListIsCheckedInThePreflight() throws Exception {
    kv.shell("program bin/other; tar cJf ../new.tar.xz -C .. new");
    assertHas(kv.run(PREFLIGHT.replace("archive)", "archive.replace(\".gz\", \".xz\"))")), "[other-programs]");
  }

  @Test
  void anEmptyOrStaleNameChangesNothing() throws Exception {
    var before = kv.files();
    assertHas(kv.run("package.replace(node, archive, \"\")"), "[missing-home]");
    assertHas(kv.run(ROLL_BACK), "expected the name of an old version");
    assertHas(kv.run("package.put_back(node, \"..\", node.home)"), "expected the name of an old version");
    assertHas(kv.run("package.put_back(node, \"old-1\", node.home)"), "there is no old-1");
    assertEquals(before, kv.files());
  }

  @Test
  void carryWritesThroughNoLink() throws Exception {
    kv.shell("text=other file ../etc/kv.conf ../etc/log.conf; file conf/kv.conf lib/ext/log.conf");
    kv.pack("program bin/kv; mkdir lib conf; ln -s \"$PWD/../etc/kv.conf\" conf; ln -s \"$PWD/../etc\" lib/ext");
    assertHas(kv.run("package.replace(node, archive, node.home, carry: [\"conf/\", \"lib/ext/log.conf\"])"),
        "can't carry lib/ext/log.conf");
    assertEquals("", kv.run("package.replace(node, archive, node.home, carry: [\"conf/\"])"));
    assertEquals("old\nother\nother", kv.shell("cat conf/kv.conf ../etc/*"));
  }

  @Test
  void aRollbackMergesNoOutdatedCopyIntoWhatItCarries() throws Exception {
    kv.shell("file data/1.sst");
    assertEquals("", kv.run("package.replace(node, archive, node.home, carry: [\"data\"])"));
    kv.shell("mv data/1.sst data/2.sst");
    assertHas(kv.run(ROLL_BACK), "[moves-data]");
    assertEquals("", kv.run(ROLL_BACK.replaceFirst("\\)$", ", carry: [\"data\"])")));
    assertEquals("2.sst", kv.shell("cd data; ls *.sst"));
  }

  @Test
  void thePreviousVersionIsKeptAfterTheClockWasSetBack() throws Exception {
    kv.shell("program .packages/old-99990101-000000/bin/kv");
    assertEquals("", kv.run("package.replace(node, archive, node.home, keep: 1)"));
    assertEquals("", kv.run(ROLL_BACK));
    assertHas(kv.shell("cat bin/kv"), "old");
  }

  @Test
  void anUploadReplacesALinkAndNotItsTarget() throws IOException, InterruptedException {
    kv.shell("file ../other; ln -s ../other sent");
    assertEquals("", kv.run("package.send(node, archive, \"${node.home}/sent\")"));
    assertEquals("old", kv.shell("cat ../other"));
  }
}
