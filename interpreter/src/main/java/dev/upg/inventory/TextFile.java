package dev.upg.inventory;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.OtherEncoding;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Reads the inventory's files and says in words why one can't be read. */
final class TextFile {
  /** An inventory of a thousand nodes has some hundred KiB. */
  private static final int MAX_BYTES = 16 << 20;

  private TextFile() {}

  static Optional<SourceFile> read(Path path, Diagnostics diagnostics) {
    try (var in = Files.newInputStream(path)) {
      var bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length <= MAX_BYTES) {
        return decode(path.toString(), bytes, diagnostics);
      }
      diagnostics.add(unreadable("`" + path + "` is larger than 16 MiB")
          .help("That is too large for an inventory. Check the path."));
    } catch (AccessDeniedException e) {
      diagnostics.add(unreadable("Can't read `" + path + "`: permission denied")
          .help("Check its permissions: `chmod u+r " + path + "`."));
    } catch (IOException e) {
      diagnostics.add(unreadable("Can't read `" + path + "`: " + e.getMessage())
          .help("Check the file and its disk, then try again."));
    }
    return Optional.empty();
  }

  /** ELF or Mach-O. */
  static boolean isBinaryProgram(Path path) {
    if (!Files.isRegularFile(path) || !Files.isExecutable(path)) {
      return false;
    }
    try (var in = new DataInputStream(Files.newInputStream(path))) {
      return Set.of(0x7f454c46, 0xcffaedfe, 0xcafebabe).contains(in.readInt());
    } catch (IOException e) {
      return false;
    }
  }

  /** Stands for a file that isn't read, so that messages can point at it. */
  static SourceFile named(Path path) {
    return new SourceFile(path.toString(), "");
  }

  static Diagnostic unreadable(String title) {
    return Diagnostic.error(Code.UNREADABLE_FILE, title);
  }

  private static Optional<SourceFile> decode(String name, byte[] bytes, Diagnostics diagnostics) {
    // Without a mark at its beginning, plain letters of UTF-16 pass for UTF-8 with zeros between.
    if (bytes.length > 0 && bytes[0] >= 0 && OtherEncoding.utf16(bytes).isPresent()) {
      diagnostics.add(unreadable("`" + name + "` isn't UTF-8").help(OtherEncoding.help(name, bytes)));
      return Optional.empty();
    }
    var input = ByteBuffer.wrap(bytes);
    try {
      var text = StandardCharsets.UTF_8.newDecoder().decode(input).toString();
      // A byte order mark is not part of the text.
      return Optional.of(new SourceFile(name, text.startsWith("\uFEFF") ? text.substring(1) : text, true));
    } catch (CharacterCodingException e) {
      // The decoder has stopped at the invalid byte.
      int wrong = Math.min(input.position(), bytes.length - 1);
      // One character per byte, so that the place is right and Latin-1 files show as their author sees them.
      var shown = new SourceFile(name, new String(bytes, StandardCharsets.ISO_8859_1), true);
      diagnostics.add(Diagnostic
          .error(Code.UNREADABLE_FILE, "`" + name + "` isn't UTF-8", new Span(shown, wrong, wrong + 1),
              "invalid byte 0x%02X".formatted(bytes[wrong]))
          .help(OtherEncoding.help(name, bytes)));
      return Optional.empty();
    }
  }
}
