package dev.upg.run.journal;

import dev.upg.language.value.Value;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** What an effect gave back. */
public sealed interface Answer {
  default Optional<Integer> exitStatus() {
    return switch (this) {
      case OfCommand command -> Optional.of(command.code());
      case OnlyCode command -> Optional.of(command.code());
      case Compressed large -> large.code();
      case Masked masked -> masked.shown().exitStatus();
      case OfValue value -> Optional.empty();
    };
  }

  /** An accepted exit code and the output of a command. */
  record OfCommand(int code, String stdout, String stderr, boolean truncated) implements Answer {}

  /** An accepted exit code, without output that the playbook can't or doesn't read. */
  record OnlyCode(int code, Why why) implements Answer {
    public enum Why {
      TOO_LARGE,
      /** The node couldn't keep or send all of it. */
      INCOMPLETE, NOT_READ
    }
  }

  /** A large answer, which stays in this form until it is replayed: its JSON, deflated, in Base64. */
  record Compressed(Optional<Integer> code, String data) implements Answer {
    public static Compressed of(Answer answer) {
      var bytes = new ByteArrayOutputStream();
      try (var out = new DeflaterOutputStream(Base64.getEncoder().wrap(bytes))) {
        EntryCodec.MAPPER.writeValue(out, ValueCodec.write(answer));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return new Compressed(answer.exitStatus(), bytes.toString(StandardCharsets.US_ASCII));
    }

    public Answer whole() {
      try (var in = new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(data)))) {
        return ValueCodec.readAnswer(EntryCodec.MAPPER.readTree(in));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Any value but a function. */
  record OfValue(Value value) implements Answer {}

  /**
   * An answer that contains a secret.
   *
   * @param shown for people; it never becomes data
   * @param encrypted the whole answer, see {@link RunKey}; empty if it wasn't saved
   */
  record Masked(Answer shown, Optional<String> encrypted) implements Answer {}
}
