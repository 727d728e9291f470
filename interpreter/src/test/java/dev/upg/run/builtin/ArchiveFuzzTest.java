package dev.upg.run.builtin;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Mutations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Any archive is intact or damaged: none makes the reader throw. */
final class ArchiveFuzzTest {
  private static final int BLOCK = 512;

  /** The headers have correct checksums, so that their other fields are read. */
  @Property(tries = 1000)
  void tar(@ForAll long seed) throws IOException {
    var random = new Random(seed);
    var tar = new ByteArrayOutputStream();
    for (int left = random.nextInt(4); left >= 0; left--) {
      var content = Mutations.of(random.nextBoolean() ? "././top/bin/kv" : "19 path=top/bin/kv\n", random.nextLong())
          .getBytes(StandardCharsets.UTF_8);
      var header = ByteBuffer.allocate(BLOCK).put(ascii("top/a")).put(124, ascii("%011o".formatted(content.length)))
          .put(156, (byte) "0Lxg5KS".charAt(random.nextInt(7))).put(257, ascii("ustar")).put(148, ascii(" ".repeat(8)));
      if (random.nextInt(3) == 0) {
        header.put(124 + random.nextInt(2) * random.nextInt(12), (byte) random.nextInt())
            .put(128, (byte) random.nextInt());
      }
      int sum = IntStream.range(0, BLOCK).map(i -> header.get(i) & 0xff).sum();
      tar.writeBytes(header.put(148, ascii("%06o\0".formatted(sum))).array());
      tar.writeBytes(Arrays.copyOf(content, (content.length + BLOCK - 1) / BLOCK * BLOCK));
    }
    tar.writeBytes(new byte[2 * BLOCK]);
    read(".tar", tar.toByteArray());
  }

  @Property(tries = 1000)
  void compressed(@ForAll long seed, @ForAll boolean isZip) throws IOException {
    var archive = new ByteArrayOutputStream();
    try (var out = isZip ? new ZipOutputStream(archive) : new GZIPOutputStream(archive)) {
      if (out instanceof ZipOutputStream zip) {
        var entry = new ZipEntry("top/kv");
        entry.setComment("a comment");
        zip.putNextEntry(entry);
      }
      out.write(new byte[2 * BLOCK]);
    }
    read(isZip ? ".zip" : ".tgz",
        Mutations.of(archive.toString(StandardCharsets.ISO_8859_1), seed).getBytes(StandardCharsets.ISO_8859_1));
  }

  private static void read(String ending, byte[] bytes) throws IOException {
    var file = Files.write(Files.createTempFile("upg-fuzz", ending), bytes);
    try {
      var archive = new LocalFiles(Files::newInputStream, "sha256sum").reading(file).archive();
      assertFalse(archive.contents().isPresent() && archive.damage().isPresent());
    } finally {
      Files.delete(file);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
