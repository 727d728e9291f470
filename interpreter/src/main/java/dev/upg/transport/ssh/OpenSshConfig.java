package dev.upg.transport.ssh;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.HostFailure.CannotConnect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of one host, from the inventory's arguments and OpenSSH configuration files: the first value of a keyword wins; {@code IdentityFile} adds
 * up. Blocks by {@code Host} and by {@code Match} are honoured, the latter with {@code all}, {@code host}, {@code originalhost}, {@code user},
 * {@code localuser} and {@code final}. A {@code Match} with another condition can't be judged: it is unsupported unless all of its block
 * is harmless.
 */
final class OpenSshConfig {
  private static final Path SYSTEM_FOLDER = Path.of("/etc/ssh");
  private static final int DEEPEST_INCLUDE = 16;
  private static final UnchangedFiles<ConfigLine> FILES = new UnchangedFiles<>(OpenSshConfig::text, ConfigLine::of);
  private static final Set<String> NO = Set.of("no", "false", "none");
  private static final Set<String> TIMES = Set.of("connecttimeout", "serveraliveinterval");

  private final HostAddress address;
  private final SshOptions options;
  private final Map<String, ConfigLine> first = new LinkedHashMap<>();
  private final Map<String, ConfigLine> identityFiles = new LinkedHashMap<>();
  /** What {@code Host} looks at. */
  private String name;
  private boolean hasMatchFinal;
  private boolean isFinalPass;

  private OpenSshConfig(HostAddress address, SshOptions options) {
    this.address = address;
    this.options = options;
    this.name = address.host();
  }

  static OpenSshConfig read(HostAddress address, SshOptions options) throws CannotConnect {
    var config = new OpenSshConfig(address, options);
    if (address.arguments().program().isPresent()) {
      throw config.unsupported("`ansible_ssh_executable`", "running `" + address.arguments().program().get() + "`");
    }
    for (var setting : address.arguments().settings()) {
      var line = ConfigLine.of(setting, "SSH arguments in the inventory");
      if (line.isPresent()) {
        config.take(line.get(), false);
      }
    }
    config.readFiles();
    if (config.wantsFinalPass()) {
      config.name = config.hostName();
      config.isFinalPass = true;
      config.readFiles();
    }
    return config;
  }

  /** Files are read a second time for {@code Match final}, and where names are to be made canonical. */
  private boolean wantsFinalPass() {
    return hasMatchFinal
        || value("canonicalizehostname").filter(said -> !NO.contains(said.toLowerCase(Locale.ROOT))).isPresent();
  }

  Optional<ConfigLine> line(String keyword) {
    return Optional.ofNullable(first.get(keyword));
  }

  Optional<String> value(String keyword) {
    return line(keyword).map(line -> line.arguments().getFirst());
  }

  /** Whether {@code keyword} was set before {@code other}, or without it. */
  boolean isFirst(String keyword, String other) {
    return first.keySet().stream().filter(key -> key.equals(keyword) || key.equals(other)).findFirst()
        .filter(keyword::equals).isPresent();
  }

  List<ConfigLine> identityFiles() {
    return List.copyOf(identityFiles.values());
  }

  /** A configuration that can't be followed. */
  CannotConnect invalid(String message) {
    return new CannotConnect(address.host(), message, "Fix the SSH configuration.");
  }

  /** A setting that is left to the system's {@code ssh}. */
  CannotConnect unsupported(String place, String setting) {
    return new HostFailure.NeedsOpenSsh(address.host(), place, setting);
  }

  /** To connect to. */
  String hostName() {
    return MachineName.canonical(value("hostname")
        .map(text -> text.replace("%%", "\0").replace("%h", address.host()).replace("\0", "%"))
        .orElse(address.host()));
  }

  private void readFiles() throws CannotConnect {
    var given = address.arguments().configFile();
    if (given.isPresent() && !given.get().toString().equalsIgnoreCase("none")) {
      readFile(given.get(), false, true, 0);
    } else if (given.isEmpty()) {
      for (var file : options.configFiles()) {
        if (Files.exists(file)) {
          readFile(file, !file.equals(options.configFiles().getFirst()), true, 0);
        }
      }
    }
  }

  private void readFile(Path file, boolean isSystem, boolean applies, int depth) throws CannotConnect {
    if (depth > DEEPEST_INCLUDE) {
      throw invalid(file + " is included " + depth + " levels deep; does it include itself?");
    }
    var block = applies ? Block.APPLIES : Block.PASSED_OVER;
    for (var line : lines(file)) {
      if (line.keyword().equals("host")) {
        refuseIncomplete(line);
        block = applies && HostPattern.anyMatches(line.arguments(), name) ? Block.APPLIES : Block.PASSED_OVER;
      } else if (line.keyword().equals("match")) {
        var judged = judged(line);
        block = applies ? judged : Block.PASSED_OVER;
      } else if (block == Block.UNKNOWN && !Keywords.isHarmless(line, isSystem)) {
        throw unsupported(line.place(), "the `Match` condition above `" + line.spelling() + "`");
      } else if (line.keyword().equals("include")) {
        refuseIncomplete(line);
        for (var included : included(line, isSystem ? SYSTEM_FOLDER : options.home().resolve(".ssh"))) {
          readFile(included, isSystem, block == Block.APPLIES, depth + 1);
        }
      } else if (block == Block.APPLIES) {
        take(line, isSystem);
      }
    }
  }

  private enum Block { APPLIES, PASSED_OVER, UNKNOWN }

  private void refuseIncomplete(ConfigLine line) throws CannotConnect {
    if (!line.isComplete() || line.arguments().isEmpty()) {
      throw invalid(line.place() + ": `" + line.keyword() + "` "
          + (line.isComplete() ? "has no value" : "has an unclosed quote"));
    }
  }

  private void take(ConfigLine line, boolean isSystem) throws CannotConnect {
    refuseIncomplete(line);
    boolean counts = !first.containsKey(line.keyword()) || line.keyword().equals("sendenv");
    if (counts && !Keywords.IMPLEMENTED.contains(line.keyword()) && !Keywords.isHarmless(line, isSystem)) {
      throw unsupported(line.place(), "`" + line.spelling() + "`");
    }
    // What the host is called was settled before the second pass. A time `none` is as if not said: a later one counts.
    if (isFinalPass && line.keyword().equals("hostname")
        || TIMES.contains(line.keyword()) && line.arguments().getFirst().equals("none")) {
      return;
    }
    if (line.keyword().equals("identityfile")) {
      identityFiles.putIfAbsent(line.arguments().getFirst(), line);
    } else {
      first.putIfAbsent(line.keyword(), line);
    }
  }

  private Block judged(ConfigLine match) throws CannotConnect {
    if (match.arguments().isEmpty() || !match.isComplete()) {
      throw invalid(match.place() + ": `Match` has no condition");
    }
    boolean applies = true;
    boolean isKnown = true;
    var words = match.arguments().iterator();
    while (words.hasNext()) {
      // As `host=NAME` or `host NAME`.
      var word = words.next().split("=", 2);
      boolean isNegated = word[0].startsWith("!");
      var criterion = word[0].substring(isNegated ? 1 : 0).toLowerCase(Locale.ROOT);
      boolean holds = switch (criterion) {
        case "all" -> true;
        case "final", "canonical" -> {
          hasMatchFinal |= criterion.equals("final");
          yield isFinalPass;
        }
        default -> {
          var patterns = word.length > 1 ? word[1] : words.hasNext() ? words.next() : "";
          // ssh runs the command unless an earlier condition has failed. It may renew a key, or open a port.
          if (criterion.equals("exec") && applies) {
            throw unsupported(match.place(), "`Match exec`");
          }
          var matches = matches(criterion, patterns);
          isKnown &= matches.isPresent();
          yield matches.orElse(!isNegated);
        }
      };
      applies &= holds != isNegated;
    }
    // One condition that doesn't hold decides, whatever the others are.
    return !applies ? Block.PASSED_OVER : isKnown ? Block.APPLIES : Block.UNKNOWN;
  }

  /** Empty for a condition that upg can't evaluate. */
  private Optional<Boolean> matches(String criterion, String patterns) {
    var user = address.user().or(() -> value("user")).orElse(options.userName());
    return Optional.ofNullable(switch (criterion) {
      case "host" -> HostPattern.anyMatchesHost(patterns, hostName());
      case "originalhost" -> HostPattern.anyMatchesHost(patterns, address.host());
      case "user" -> HostPattern.anyMatches(List.of(patterns.split(",")), user);
      case "localuser" -> HostPattern.anyMatches(List.of(patterns.split(",")), options.userName());
      default -> null;
    });
  }

  private List<ConfigLine> lines(Path file) throws CannotConnect {
    try {
      return FILES.read(file);
    } catch (IOException e) {
      throw invalid("Can't read the OpenSSH configuration " + file + ": "
          + (!Files.exists(file) ? "no such file" : Files.isReadable(file) ? e.getMessage() : "permission denied"));
    }
  }

  private static String text(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      var bytes = in.readNBytes(16 << 20);
      if (in.read() >= 0) {
        throw new IOException("it is larger than 16 MiB");
      }
      return new String(bytes, StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "");
    }
  }

  /** The files that an {@code Include} names. {@code base} is where names that aren't absolute are looked for: ~/.ssh, whatever file says it, or /etc/ssh for the system's. */
  private List<Path> included(ConfigLine include, Path base) throws CannotConnect {
    var found = new ArrayList<Path>();
    for (var pattern : include.arguments()) {
      if (pattern.contains("%") || pattern.contains("${") || pattern.matches("~[^/].*")) {
        throw unsupported(include.place(), "`Include " + pattern + "`");
      }
      try {
        var path = base.resolve(pattern.startsWith("~/") ? options.home() + pattern.substring(1) : pattern)
            .normalize();
        expand(path.getRoot(), path, 0, found);
      } catch (IOException | IllegalArgumentException e) {
        throw invalid(include.place() + ": can't resolve `Include " + pattern + "`: " + e.getMessage());
      }
    }
    return found;
  }

  private static void expand(Path at, Path pattern, int depth, List<Path> found) throws IOException {
    if (depth == pattern.getNameCount()) {
      if (Files.isRegularFile(at)) {
        found.add(at);
      }
      return;
    }
    var name = pattern.getName(depth).toString();
    if (name.chars().noneMatch(c -> "*?[".indexOf(c) >= 0)) {
      expand(at.resolve(name), pattern, depth + 1, found);
    } else if (Files.isDirectory(at)) {
      var matcher = FileSystems.getDefault().getPathMatcher("glob:" + name);
      try (var entries = Files.list(at)) {
        var matching = entries.filter(entry -> matcher.matches(entry.getFileName()) && !isHidden(entry)).sorted()
            .toList();
        for (var entry : matching) {
          expand(entry, pattern, depth + 1, found);
        }
      }
    }
  }

  private static boolean isHidden(Path entry) {
    return entry.getFileName().toString().startsWith(".");
  }
}
