package dev.upg.tests.harm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rollback gives the old version a keystore that it can read, and loses no entry. */
final class ElasticsearchKeystoreTest {
  private static final LibraryScript SCRIPT = new LibraryScript("elasticsearch/keystore.upg", """

      action keep(node: Member) { _keep_keystore(node, version("8.17.0")) }
      action restore(node: Member) { _restore_keystore(node, version("8.17.0")) }
      """, "");

  @TempDir
  private Path home;
  private Path config;
  private Path keystore;

  @BeforeEach
  void install() throws IOException {
    Files.writeString(home.resolve("hosts.ini"),
        "[es]\nes-1 ansible_connection=local port=9200 config=config/elasticsearch.yml home='" + home + "'\n");
    config = Files.createDirectory(home.resolve("config"));
    keystore = config.resolve("elasticsearch.keystore");
  }

  @Test
  void aConvertedKeystoreIsRestoredAndKept() throws IOException {
    Files.writeString(keystore, content(6, "old"));
    Files.setPosixFilePermissions(keystore, PosixFilePermissions.fromString("rw-r-----"));
    assertEquals("", run("keep"));
    Files.writeString(keystore, content(7, "new"));
    assertEquals("", run("keep"));

    var output = run("restore");
    assertTrue(output.startsWith("restored the keystore of 8.17.0"), output);
    assertEquals("", run("restore"));
    assertEquals(content(6, "old"), Files.readString(keystore));
    assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(keystore)));
    assertEquals(content(7, "new"), Files.readString(config.resolve(".elasticsearch.keystore.8.17.0.converted")));
  }

  @Test
  void aKeystoreOfTheOldFormatKeepsItsNewEntries() throws IOException {
    Files.writeString(keystore, content(6, "old"));
    run("keep");
    Files.writeString(keystore, content(6, "added"));
    assertEquals("", run("restore"));
    assertEquals(content(6, "added"), Files.readString(keystore));

    run("keep");
    Files.writeString(keystore, content(7, "added"));
    run("restore");
    assertEquals(content(6, "added"), Files.readString(keystore));
  }

  @Test
  void withoutAKeystoreOrItsCopyNothingChanges() throws IOException {
    assertEquals("", run("keep") + run("restore"));
    assertEquals(List.of(), LibraryScript.names(config));

    Files.writeString(keystore, content(7, "new"));
    assertEquals("", run("restore"));
    assertEquals(List.of("elasticsearch.keystore"), LibraryScript.names(config));
  }

  @Test
  void aKeystoreThatCannotBeSeenIsNotTakenForAbsent() throws IOException {
    Files.createSymbolicLink(keystore, home.resolve("disk/keystore"));
    Installation.assertHas(run("keep"), "can't be followed");
  }

  @Test
  void theCopyIsNotWrittenThroughALink() throws IOException {
    Files.writeString(keystore, content(6, "old"));
    var other = Files.writeString(home.resolve("other"), "foreign");
    var link = Files.createSymbolicLink(config.resolve(".elasticsearch.keystore.8.17.0.new"), other);
    assertEquals("", run("keep"));
    assertEquals("foreign", Files.readString(other));
    assertFalse(Files.isSymbolicLink(link));
  }

  /** A header as long as the real one, whose last byte is the format. */
  private static String content(int format, String entries) {
    return "?.l..elasticsearch.keystore..." + format + entries;
  }

  private String run(String action) throws IOException {
    return SCRIPT.run(home, """
        playbook "keystore"
        use elasticsearch
        inventory { group es: elasticsearch.Member { nodes 1.. } }
        elasticsearch.%s(es[0])
        """.formatted(action), "");
  }
}
