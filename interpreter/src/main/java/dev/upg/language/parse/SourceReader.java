package dev.upg.language.parse;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.FileErrors;
import dev.upg.language.source.OtherEncoding;
import dev.upg.language.source.SourceFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads program files. */
public final class SourceReader {
  private static final int LARGEST = 10_000_000;

  private SourceReader() {}

  /** @return the text, named by its path as given; empty when it can't be read, and that is reported as UPG1010 */
  public static Optional<SourceFile> read(Path path, Diagnostics diagnostics) {
    return read(path, path, diagnostics);
  }

  /** @param shown how messages name the file */
  public static Optional<SourceFile> read(Path path, Path shown, Diagnostics diagnostics) {
    try {
      if (Files.isDirectory(path)) {
        return refuse(diagnostics, shown, "is a directory", "Pass the path of a `.upg` file.");
      }
      try (var in = Files.newInputStream(path)) {
        return read(in, shown, diagnostics);
      }
    } catch (NoSuchFileException e) {
      return refuse(diagnostics, shown, "doesn't exist", "Check the path. It is relative to the current directory.");
    } catch (IOException e) {
      return refuse(diagnostics, shown, "can't be read", "Reason: " + FileErrors.reason(e) + ".");
    }
  }

  /** The text that comes on a stream, which stays open. */
  public static Optional<SourceFile> read(InputStream in, Path shown, Diagnostics diagnostics) throws IOException {
    var bytes = in.readNBytes(LARGEST + 1);
    return bytes.length > LARGEST
        ? refuse(diagnostics, shown, "is larger than 10 MB", "Check that this is the right file.")
        : text(shown, bytes, diagnostics);
  }

  private static Optional<SourceFile> text(Path path, byte[] bytes, Diagnostics diagnostics) {
    var buffer = ByteBuffer.wrap(bytes);
    try {
      var text = StandardCharsets.UTF_8.newDecoder().decode(buffer).toString();
      return text.indexOf('\0') >= 0
          ? notText(path, bytes, diagnostics)
          : Optional.of(new SourceFile(path.toString(), text));
    } catch (CharacterCodingException e) {
      // The decoder stops in front of what it can't read.
      long line = 1 + IntStream.range(0, buffer.position()).filter(i -> bytes[i] == '\n').count();
      return refuse(diagnostics, path, "is not valid UTF-8",
          "See line " + line + ". " + OtherEncoding.help(path.toString(), bytes));
    }
  }

  private static Optional<SourceFile> notText(Path path, byte[] bytes, Diagnostics diagnostics) {
    return OtherEncoding.utf16(bytes).isPresent()
        ? refuse(diagnostics, path, "is not valid UTF-8", OtherEncoding.help(path.toString(), bytes))
        : refuse(diagnostics, path, "is not a text file", "It contains a NUL byte. Check that this is the right file.");
  }

  private static Optional<SourceFile> refuse(Diagnostics diagnostics, Path path, String why, String help) {
    diagnostics.add(Diagnostic.error(Code.UNREADABLE_FILE, "`" + path + "` " + why).help(help));
    return Optional.empty();
  }
}
