package dev.upg.run.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;

class LocalFilesTest {
  @TempDir
  private Path folder;

  private final AtomicInteger readings = new AtomicInteger();

  private LocalFiles files(String program) {
    return new LocalFiles(file -> {
      readings.incrementAndGet();
      return Files.newInputStream(file);
    }, program);
  }

  @ParameterizedTest
  @CsvSource({"sha256sum, 1", "/nonexistent/sha256sum, 1", "false, 2", "true, 2", "sha1sum, 2"})
  void aLargeFileHasItsChecksumAlsoIfTheProgramFails(String program, int expectedReadings) throws Exception {
    var bytes = new byte[LocalFiles.LARGE + 1];
    bytes[LocalFiles.LARGE] = 1;
    assertEquals(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)),
        files(program).sha256(Files.write(folder.resolve("kv.tar"), bytes)));
    assertEquals(expectedReadings, readings.get());
  }

  @Test
  void aFileIsReadOnceUntilItIsAnotherOne() throws IOException {
    var sums = files("sha256sum");
    var file = Files.writeString(folder.resolve("kv.tar.gz"), "abc");
    // The example of FIPS 180-4 for three letters.
    assertEquals("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad", sums.sha256(file));
    var first = sums.sha256(file);
    assertEquals(1, readings.get());
    Files.move(Files.writeString(folder.resolve("other"), "abd"), file, StandardCopyOption.REPLACE_EXISTING);
    assertNotEquals(first, sums.sha256(file));
    assertEquals(2, readings.get());
  }
}
