package dev.upg.tests.harm;

import static dev.upg.tests.harm.Installation.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Gate;
import dev.upg.tests.check.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DolphinDB's installation, backup and restore, with the practice cluster's {@code upgrade.sh}. */
@Gate
class DolphindbFilesTest {
  private static final String UPGRADE = "server.upgrade(node, version(\"3.00.1\"))";
  private static final String RESTORE = "server.put_back(node, server.latest_backup(node) ?? \"\")";

  private Installation host;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    host = new Installation(folder, "dolphindb_server as server");
    host.shell("program dolphindb; file libDolphinDB.so web/index.html ../meta/DFSMetaLog.0; mkdir clusterDemo");
    Files.copy(Programs.ROOT.resolve("interpreter/clusters/src/main/resources/practice/dolphindb/upgrade.sh"),
        host.home().resolve("clusterDemo/upgrade.sh"));
    zip("DolphinDB_Linux64_V3.00.1.zip", "server/dolphindb", "server/libDolphinDB.so", "server/web/index.html");
  }

  @Test
  void theVendorsScriptWritesThroughNoLink() throws Exception {
    host.shell("mv libDolphinDB.so ../shared.so; ln -s ../shared.so libDolphinDB.so");
    assertHas(host.run(UPGRADE), "[linked-files]", "HOME/libDolphinDB.so");
    assertEquals("old", host.shell("cat ../shared.so"));
  }

  @Test
  void neitherAnUpgradeNorARollbackOverwritesAPackagesFile() throws Exception {
    assertEquals("", host.run(save("meta")));
    host.shell("""
        mkdir -p ../dpkg/info ../dpkg/updates; echo "$PWD/libDolphinDB.so" > ../dpkg/info/dolphindb.list
        printf 'Package: dolphindb\\nStatus: install ok installed\\nVersion: 1\\nArchitecture: all\\n' > ../dpkg/status
        """);
    host.setPrelude("export DPKG_ADMINDIR='" + host.home().resolveSibling("dpkg") + "'");
    var before = host.files();
    assertHas(host.run(UPGRADE), "[package-files]");
    assertHas(host.run(RESTORE), "[package-files]");
    assertEquals(before, host.files());
  }

  @Test
  void aRollbackLeavesDataAndOtherProgramsInTheHomeAsTheyAre() throws Exception {
    host.shell("file volume/CHUNKS/db/1; program my-tool");
    assertEquals("", host.run(save("meta") + UPGRADE));
    // As upg 0.3.0 made its backups.
    host.shell("cp -R volume upg-backup/2*/program; text=later; file volume/CHUNKS/db/1; program my-tool");
    assertEquals("", host.run(RESTORE));
    assertEquals("old old later later",
        host.shell("{ cat libDolphinDB.so web/index.html volume/CHUNKS/db/1; tail -c 6 my-tool; } | xargs"));
  }

  @Test
  void metadataBehindALinkIsSavedAndARepeatedRestoreKeepsTheNewest() throws Exception {
    host.shell("ln -s meta ../link");
    assertEquals("", host.run(save("link")));
    host.shell("text=newest file ../meta/DFSMetaLog.0");
    assertEquals("", host.run(RESTORE + "\n" + RESTORE));
    assertEquals("meta old newest",
        host.shell("cd ..; { readlink link; cat link/DFSMetaLog.0 meta.upg-replaced/DFSMetaLog.0; } | xargs"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      file ../meta/volume/CHUNKS/db/1                                        | shared-metadata
      file ../meta/postgres/PG_VERSION                                       | shared-metadata
      echo "dfsMeta=$PWD/.." > upg-backup/$(cat upg-backup/latest)/folders   | shared-metadata
      cd upg-backup/2*/metadata; rm -r dfsMeta; ln -s ../../../../meta dfsMeta | no-backup
      """)
  void aDirectoryThatHasMoreThanMetadataIsNotReplaced(String layout, String code) throws Exception {
    assertEquals("", host.run(save("meta") + UPGRADE));
    host.shell(layout);
    var before = host.files();
    assertHas(host.run(RESTORE), "[" + code + "]");
    assertEquals(before, host.files());
  }

  @Test
  void norIsAMount() throws Exception {
    assertEquals("", host.run(save("meta")));
    assertHas(host.runWithMounts("mount -t tmpfs none ../meta", RESTORE, ""), "which also has a mount point");
  }

  @Test
  void metadataThatCannotBeSeenIsNotLeftOutOfTheBackup() throws Exception {
    host.shell("ln -s disk/meta ../link");
    assertHas(host.run(save("link")), "can't be followed");
  }

  @Test
  void anEmptyOrStaleBackupChangesNothing() throws Exception {
    var before = host.files();
    assertHas(host.run(RESTORE), "expected the name of a backup");
    assertHas(host.run("server.put_back(node, \"20200101-000000\")"), "upg-backup/20200101-000000/folders");
    assertEquals(before, host.files());
  }

  @Test
  void pluginsReplaceALinkAndNotItsTarget() throws Exception {
    zip("upg-plugins.zip", "mysql/libPluginMySQL.so");
    host.shell("file ../shared.so; mkdir -p plugins/mysql; ln -s ../../../shared.so plugins/mysql/libPluginMySQL.so");
    assertEquals("", host.run("server.install_plugins(node)"));
    assertEquals("old\nnew", host.shell("cat ../shared.so plugins/mysql/libPluginMySQL.so"));
  }

  private String save(String directory) {
    return "let _name = server.save(node, [\"dfsMeta=" + host.home().resolveSibling(directory) + "\"], [])\n";
  }

  private void zip(String name, String... files) throws Exception {
    try (var zip = new ZipOutputStream(Files.newOutputStream(host.home().resolve("clusterDemo").resolve(name)))) {
      for (var file : files) {
        zip.putNextEntry(new ZipEntry(file));
        zip.write(new byte[]{'n', 'e', 'w'});
      }
    }
  }
}
