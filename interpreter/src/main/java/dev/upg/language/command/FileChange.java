package dev.upg.language.command;

import dev.upg.language.command.CommandTable.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a program does to a file or directory.
 *
 * @param source what it reads or removes; empty for an edit
 * @param target what it writes; empty for a deletion
 */
public record FileChange(Kind kind, String source, String target) {
  public enum Kind {
    DELETES_FILE, DELETES_TREE, MOVES, COPIES, EDITS
  }

  /** Those of a script, in order. Relative paths start at {@code directory}, which may be empty, and follow {@code cd}. */
  public static List<FileChange> in(List<Invocation> script, String directory) {
    var found = new ArrayList<FileChange>();
    var here = directory;
    for (var program : script) {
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

  private static Stream<FileChange> of(Invocation program, List<String> paths, String here) {
    var words = program.words();
    var last = paths.getLast();
    var others = paths.subList(0, paths.size() - 1).stream();
    return switch (program.program()) {
      case "rm", "shred", "truncate" -> paths.stream().map(path -> new FileChange(
          program.has("-[a-zA-Z]*[rR].*|--recursive") ? Kind.DELETES_TREE : Kind.DELETES_FILE, path, ""));
      case "find" -> program.has("-delete|rm")
          ? Stream.of(new FileChange(Kind.DELETES_FILE, paths.getFirst() + "/" + after("-name", words, "*"), ""))
          : Stream.empty();
      case "mv" -> others.map(path -> new FileChange(Kind.MOVES, path, last));
      case "cp", "rsync", "scp", "install" -> others.map(path -> new FileChange(Kind.COPIES, path, last));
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

  private static String after(String option, List<String> words, String otherwise) {
    return words.stream().dropWhile(word -> !word.equals(option)).skip(1).findFirst().orElse(otherwise);
  }

  private static String resolve(String directory, String path) {
    return (path.matches("(?s)[/~$<].*") || directory.isEmpty() ? path : directory + "/" + path)
        .replaceAll("/\\.?(?=/|$)", "");
  }

  /** A single file counts by its name alone: a data directory has others too. */
  public boolean deletesData(CommandTable table) {
    return (kind == Kind.DELETES_TREE || (kind == Kind.DELETES_FILE && source.matches(".*/\\*(\\.log)?")))
        ? isData(source, table)
        : kind == Kind.DELETES_FILE && isData(source, table) && isData(source.replaceAll(".*/", ""), table);
  }

  /** Whether the table says that a server keeps its data in this path. */
  public static boolean isData(String path, CommandTable table) {
    var parts = List.of(path.replaceAll("[/*]+$", "").split("/", -1));
    return table.is(Trait.DATA, new Invocation(Stream.concat(Stream.of(parts.getLast()), parts.stream()).toList()));
  }
}
