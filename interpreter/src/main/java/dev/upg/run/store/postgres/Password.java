package dev.upg.run.store.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The password for one server: the parameter, or else the first matching line of .pgpass (PostgreSQL 15 manual, 34.16). */
final class Password {
  private static final String FIELD = "((?:\\\\.?|[^:\\\\])*+)";
  private static final Pattern LINE = Pattern.compile("(?!#)" + (FIELD + ":").repeat(4) + FIELD, Pattern.DOTALL);

  /** Empty if none was found. */
  final String value;
  /** What to do if the server rejects it. */
  final String help;

  private Password(String value, String help) {
    this.value = value;
    this.help = help;
  }

  static Password find(ConnectionSettings settings, ConnectionSettings.Server server) {
    var given = settings.get(Parameter.PASSWORD);
    if (!given.isEmpty()) {
      return found(given, settings.source(Parameter.PASSWORD));
    }
    var file = settings.file(Parameter.PASSFILE);
    try {
      return read(file, List.of(server.host(), String.valueOf(server.port()), settings.get(Parameter.DBNAME),
          settings.get(Parameter.USER)));
    } catch (IOException e) {
      return new Password("", "Set PGPASSWORD, or make " + file + " readable for this user.");
    }
  }

  private static Password read(Path file, List<String> wanted) throws IOException {
    var entry = wanted.stream().map(field -> field.replaceAll("[:\\\\]", "\\\\$0"))
        .collect(Collectors.joining(":", "`", ":PASSWORD`"));
    if (!Files.exists(file)) {
      return new Password("", "Set PGPASSWORD, or create " + file + " with mode 600 and the line " + entry + ".");
    }
    if (!Files.isRegularFile(file)) {
      return new Password("", file + " was ignored because it is not a regular file. Use one, or set PGPASSWORD.");
    }
    if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------")) {
      return new Password("", file + " was ignored because other users have access to it. Run `chmod 600` on it.");
    }
    var text = new String(Files.readAllBytes(file), UTF_8);
    var otherEncoding = new Password("", file + " is not UTF-8. Save it as UTF-8.");
    var lines = text.replaceFirst("^\uFEFF", "").lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      var line = LINE.matcher(lines.get(i));
      if (line.lookingAt()
          && IntStream.range(0, 4).allMatch(field -> matches(line.group(field + 1), wanted.get(field)))) {
        return isGarbled(line.group(5)) ? otherEncoding : found(unescape(line.group(5)), file + ", line " + (i + 1));
      }
    }
    return isGarbled(text)
        ? otherEncoding
        : new Password("", "No line of " + file + " matches. Add " + entry + ", or set PGPASSWORD.");
  }

  private static Password found(String value, String source) {
    return new Password(value, "Check the user name, and the password in " + source + "."
        + (value.equals(value.strip()) ? "" : " The password starts or ends with whitespace."));
  }

  private static boolean isGarbled(String text) {
    return text.contains("\uFFFD") || text.contains("\0");
  }

  private static boolean matches(String field, String wanted) {
    return field.equals("*") || unescape(field).equals(wanted);
  }

  private static String unescape(String field) {
    return field.replaceAll("\\\\(.)", "$1");
  }
}
