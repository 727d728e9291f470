package dev.upg.language.command;

import dev.upg.language.command.CommandTable.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a program does to a file or directory.
 *
 * @param source what it reads or removes; empty for an edit
 * @param target what it writes; empty for a deletion
 */
public record FileChange(Kind kind, String source, String target) {
  public enum Kind {
    DELETES_FILE, DELETES_TREE, MOVES, COPIES, EDITS,
    /** Follows a copy that also deletes from the target whatever the source lacks. */
    MIRRORS
  }

  /** Those of a script, in order. Relative paths start at {@code directory}, which may be empty, and follow {@code cd}. */
  public static List<FileChange> in(List<Invocation> script, String directory) {
    var found = new ArrayList<FileChange>();
    var here = directory;
    for (int i = 0; i < script.size(); i++) {
      var program = withPipedRemoval(script, i);
      var base = here;
      var paths = program.words().stream().skip(1).filter(word -> !word.startsWith("-"))
          .map(word -> resolve(base, word))
          .toList();
      if (!paths.isEmpty()) {
        here = program.program().equals("cd") ? paths.getFirst() : here;
        of(program, paths, base).forEach(found::add);
      }
    }
    return found;
  }

  /** Reads {@code find … | xargs rm} as {@code find … -exec rm}. */
  private static Invocation withPipedRemoval(List<Invocation> script, int index) {
    var program = script.get(index);
    if (!program.program().equals("find") || index + 1 == script.size()
        || !script.get(index + 1).text().matches("rm( -\\S+| \\{})*")) {
      return program;
    }
    return new Invocation(
        Stream.of(program.words(), List.of("-exec"), script.get(index + 1).words()).flatMap(List::stream).toList());
  }

  private static Stream<FileChange> of(Invocation program, List<String> paths, String here) {
    var words = program.words();
    var last = paths.getLast();
    var others = paths.subList(0, paths.size() - 1).stream();
    return switch (program.program()) {
      case "rm", "unlink", "shred", "truncate" -> paths.stream().map(path -> new FileChange(
          program.has("-[a-zA-Z]*[rR].*|--recursive") ? Kind.DELETES_TREE : Kind.DELETES_FILE, path, ""));
      case "find" -> ofFind(program, here);
      case "mv" -> others.map(path -> new FileChange(Kind.MOVES, path, last));
      case "cp", "scp", "install" -> others.map(path -> path.equals("/dev/null")
          ? new FileChange(Kind.DELETES_FILE, last, "")
          : new FileChange(Kind.COPIES, path, last));
      case "rsync" -> ofRsync(program, here);
      case "dd" -> program.has("if=/dev/(null|zero|u?random)")
          ? words.stream().filter(word -> word.startsWith("of="))
              .map(word -> new FileChange(Kind.DELETES_FILE, resolve(here, word.substring("of=".length())), ""))
          : Stream.empty();
      case "sed" -> Stream.of(new FileChange(Kind.EDITS, "", last)).filter(any -> program.has("-[nErz]*i"));
      case "tar" -> {
        var folder = resolve(here, after("-C", words, "."));
        yield words.get(1).matches("-?[a-zA-Z]*x[a-zA-Z]*|--extract")
            ? Stream.of(new FileChange(Kind.COPIES, "", folder))
            : Stream.of(new FileChange(Kind.COPIES, resolve(folder, words.getLast()), ""));
      }
      default -> Stream.empty();
    };
  }

  private static Stream<FileChange> ofFind(Invocation find, String here) {
    if (!find.has("-delete|(.*/)?(rm|unlink|shred)")) {
      return Stream.empty();
    }
    var words = find.words();
    var name = after("-name", words, after("-iname", words, "*"));
    var kind = after("-type", words, "").equals("d") && find.has("-f?[rR]f?") ? Kind.DELETES_TREE : Kind.DELETES_FILE;
    return words.stream().skip(1).dropWhile(word -> word.matches("-[HLP]")).takeWhile(word -> !word.matches("[-(!].*"))
        .map(root -> new FileChange(kind, resolve(here, root) + "/" + name, ""));
  }

  private static Stream<FileChange> ofRsync(Invocation rsync, String here) {
    var words = rsync.words();
    var operands = IntStream.range(1, words.size())
        .filter(
            i -> !words.get(i).startsWith("-") && !words.get(i - 1).matches("-[ef]|--(exclude|include|filter)(-from)?"))
        .mapToObj(words::get).toList();
    if (operands.isEmpty() || rsync.has("-[a-zA-Z]*n[a-zA-Z]*|--dry-run")) {
      return Stream.empty();
    }
    // What is excluded stays, and that may be the data.
    boolean deletes = rsync.has("--delete-excluded")
        || (rsync.has("--del(ete.*)?") && !rsync.has("-f|--(exclude|filter|backup).*"));
    var target = resolve(here, operands.getLast());
    var found = new ArrayList<FileChange>();
    for (var source : operands.subList(0, operands.size() - 1)) {
      found.add(new FileChange(Kind.COPIES, resolve(here, source), target));
      if (deletes) {
        // Without a trailing slash, the source becomes a directory in the target.
        found.add(new FileChange(Kind.MIRRORS, resolve(here, source), resolve("", target + "/" + name(source))));
      }
    }
    return found.stream();
  }

  private static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private static String after(String option, List<String> words, String otherwise) {
    return words.stream().dropWhile(word -> !word.equals(option)).skip(1).findFirst().orElse(otherwise);
  }

  private static String resolve(String directory, String path) {
    return (path.matches("(?s)[/~$<].*") || directory.isEmpty() ? path : directory + "/" + path)
        .replaceAll("/\\.?(?=/|$)", "");
  }

  /** A single file counts by its name alone: a data directory has others too. */
  public boolean deletesData(CommandTable table) {
    return switch (kind) {
      case DELETES_TREE -> isData(source, table);
      case DELETES_FILE -> isData(source, table) && (source.matches(".*/\\*(\\.log)?") || isData(name(source), table)
          || table.is(Trait.DATA_FILES, new Invocation(List.of(name(source)))));
      case MIRRORS -> isData(target, table) && !isData(source, table) && !is(Trait.COPIES_OF_DATA, source, table);
      case MOVES, COPIES, EDITS -> false;
    };
  }

  /** The path that loses its data, if {@link #deletesData}. */
  public String deleted() {
    return kind == Kind.MIRRORS ? target : source;
  }

  /** Whether the table says that a server keeps its data in this path. */
  public static boolean isData(String path, CommandTable table) {
    return is(Trait.DATA, path, table);
  }

  private static boolean is(Trait trait, String path, CommandTable table) {
    var parts = List.of(path.replaceAll("[/*]+$", "").split("/", -1));
    return table.is(trait, new Invocation(Stream.concat(Stream.of(parts.getLast()), parts.stream()).toList()));
  }
}
