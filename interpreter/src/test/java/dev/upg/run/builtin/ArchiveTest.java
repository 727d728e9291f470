package dev.upg.run.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Whole archives and damaged ones, made by this machine's tar and by Java's zip. */
class ArchiveTest {
  private static final int SIZE = 40_000;

  @TempDir
  private Path folder;

  @BeforeEach
  void content() throws IOException {
    var bytes = new byte[SIZE];
    new Random(7).nextBytes(bytes);
    Files.write(Files.createDirectories(folder.resolve("top/" + "long-name-".repeat(20))).resolve("program"), bytes);
    Files.writeString(folder.resolve("top/empty"), "");
  }

  private static Optional<String> damage(Path file) throws IOException {
    return LocalFiles.OF_PROCESS.reading(file).archive().damage();
  }

  private static Optional<List<String>> contents(Path file) throws IOException {
    return LocalFiles.OF_PROCESS.reading(file).archive().contents();
  }

  private Path archive(String name) throws Exception {
    var file = folder.resolve(name);
    if (name.endsWith(".zip")) {
      try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
        zip.putNextEntry(new ZipEntry("program"));
        zip.write(Files.readAllBytes(folder.resolve("top/" + "long-name-".repeat(20) + "/program")));
        zip.closeEntry();
      }
    } else {
      assertEquals(0, new ProcessBuilder("tar", "-caf", file.toString(), "-C", folder.toString(), "top").inheritIO()
          .start().waitFor());
    }
    return file;
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.tar", "a.tar.gz", "a.tgz", "a.zip"})
  void oneThatIsWholeIsFine(String name) throws Exception {
    assertEquals(Optional.empty(), damage(archive(name)));
  }

  @ParameterizedTest
  @CsvSource({"a.tar, false", "a.tgz, false", "a.tar, true", "a.tgz, true"})
  void oneReadingGivesTheContentsAndTheChecksumOfAllBytes(String name, boolean isDamaged) throws Exception {
    var file = archive(name);
    // Neither tar nor gzip reads to the end of this padding.
    var bytes = Arrays.copyOf(Files.readAllBytes(file), 300_000);
    bytes[0] ^= (byte) (isDamaged ? 1 : 0);
    Files.write(file, bytes);
    var readings = new AtomicInteger();
    var files = new LocalFiles(opened -> {
      readings.incrementAndGet();
      return Files.newInputStream(opened);
    }, "sha256sum");
    assertEquals(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)), files.sha256(file));
    assertEquals(isDamaged, files.reading(file).archive().damage().isPresent());
    assertEquals(isDamaged, files.reading(file).archive().contents().isEmpty());
    assertEquals(1, readings.get());
  }

  @ParameterizedTest
  @CsvSource({"gnu, top", "pax, ./top", "gnu, ."})
  void contentsAreListedAsTheyAreInstalled(String format, String top) throws Exception {
    var file = folder.resolve("a.tgz");
    var from = top.equals(".") ? folder.resolve("top") : folder;
    assertEquals(0,
        new ProcessBuilder("tar", "--format", format, "--sort=name", "-czf", file.toString(), "-C", from.toString(),
            top)
            .inheritIO().start().waitFor());
    var directory = "long-name-".repeat(20);
    assertEquals(Optional.of(List.of("empty", directory, directory + "/program")), contents(file));
    assertEquals(List.of("empty", directory), LocalFiles.OF_PROCESS.reading(file).archive().topLevel());
    assertEquals(Optional.empty(), contents(archive("a.zip")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a.tar    | it is truncated
      a.tar.gz | it is truncated
      a.tgz    | it is truncated
      a.zip    | it can't be unpacked: zip END header not found
      """)
  void halfOfOneIsNot(String name, String damage) throws Exception {
    var file = archive(name);
    var bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
    assertEquals(Optional.of(damage), damage(file));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a.tar    | 150           | it isn't a tar file, or a header is corrupt
      a.tar.gz | -6            | it can't be unpacked: Corrupt GZIP trailer
      a.zip    | 20000         | the checksum of program is wrong
      """)
  void oneBitThatIsWrongIsSeen(String name, int place, String damage) throws Exception {
    var file = archive(name);
    var bytes = Files.readAllBytes(file);
    bytes[place < 0 ? bytes.length + place : place] ^= 1;
    Files.write(file, bytes);
    assertEquals(Optional.of(damage), damage(file));
  }

  @Test
  void aPageOfAWebServerIsNoArchive() throws IOException {
    assertEquals(Optional.of("it can't be unpacked: Not in GZIP format"),
        damage(Files.writeString(folder.resolve("b.tar.gz"), "<html>404</html>")));
    assertEquals(Optional.of("it is truncated"),
        damage(Files.writeString(folder.resolve("b.tar"), "<html>404</html>")));
    assertEquals(Optional.of("the tar end-of-archive marker is missing"),
        damage(Files.writeString(folder.resolve("c.tar"), "")));
    assertEquals(Optional.of("it can't be unpacked: zip file is empty"),
        damage(Files.writeString(folder.resolve("b.zip"), "")));
  }

  @Test
  void otherKindsAreNotLookedInto() throws IOException {
    assertEquals(Optional.empty(), damage(Files.writeString(folder.resolve("b.tar.zst"), "?")));
  }
}
