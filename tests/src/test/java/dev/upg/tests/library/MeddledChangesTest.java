package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The adversary's stories that need a shell: {@code files}, {@code command}, {@code at_once}, {@code --limit} and {@code --give-up}. A run from
 * 1.0 to 1.1 has trouble, and the operator changes a server before the next command. Nobody repairs the cluster.
 */
@Thorough
class MeddledChangesTest extends ToyJobs {
  /** What the stories say. Only version 2.0 converts the data. */
  private static final String WORDS = """
      fails() { what=$1; shift; for node; do touch $node/fails-$what; done; }
      ill() { for node; do touch $node/allergic; done; }
      start() { (cd $1; sh start); }
      stop() { (cd $1; sh stop; while [ -e /proc/$(cat pid)/exe ]; do sleep 0.05; done); }
      revert() { printf old > $1/conf; }
      install() { echo $2 > $1/installed; }
      """;
  /** Each change passes through this script, which fails once on request. */
  private static final String CHANGE = """
      [ ! -e running ] || echo "$1 under the running server in $PWD" >> ../violations
      [ ! -e fails-$1 ] || { rm fails-$1; exit 1; }
      case $1 in
        install) echo $VERSION > installed ;;
        command) touch migrated ;;
        undo) rm -f migrated ;;
      esac
      """;
  private static final String BEFORE_START = """
      [ ! -e fails-start ] || { rm fails-start; exit 1; }
      if grep -q ^2 installed; then touch converted
      elif [ -e converted ]; then echo "a start on newer data in $PWD" >> ../violations; fi
      head -n 1 conf > loaded
      if [ -e allergic ] && grep -qx new conf; then echo yes; fi > ill
      """;
  /** Each server as {@code old}, {@code new}, {@code changed} or {@code down}, or else as the mixture that it runs. */
  private static final String STATE = """
      for node in a b c; do
        cd $node
        if [ -e running ]; then echo $(cat running)/$(cat loaded)$([ ! -e migrated ] || echo /migrated); else echo down; fi
        cd ..
      done | sed 's,^1.0/old$,old,; s,^1.1/new/migrated$,new,; s,^1.0/new/migrated$,changed,' | xargs > state
      """;

  private final StringBuilder transcript = new StringBuilder();
  private String screen = "";

  @BeforeEach
  void addRules() throws IOException {
    write("change", CHANGE);
    write("violations", "");
    for (var node : List.of("a", "b", "c")) {
      write(node + "/start", BEFORE_START + read(node + "/start"));
      // All nodes upload to this user's home directory, under the file's checksum.
      write(node + "/next", "new\n" + folder.resolve(node));
      write(node + "/conf", "old");
      write(node + "/loaded", "old");
    }
    for (var job : List.of("upgrade.upg", "rollback.upg", "restart.upg")) {
      write(job, read(job).replace(": more)", ": more, at_once: at_once)").replace("param room",
          "param at_once: int = 1\nparam room"));
    }
    editModule("is silent\")",
        """
            is silent")
                + cluster.where(node -> node not in excused and _read(node, "ill") != "").map(node -> "${node.name} is ill")""");
    write("toy.upg", read("toy.upg") + """

        probe version_in(node: Member) -> version? { return _read(node, "installed").version() }
        fun irreversible(release: service.Release, has_run: bool) -> string? {
          return if has_run and release.version.part(1) > 1 then "it converts the data" else none
        }
        """);
  }

  /**
   * @param commands the first starts the run. Each has its exit status after {@code =}
   * @param meddling it follows the first command
   * @param end the servers a, b and c afterwards; {@code changed} has the new file and command on the old version
   * @param said what one of the later commands must print
   */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      # `files` and `command`
      fails command b | upgrade=3, resume=0             | revert b                       | new new new |
      fails start b   | upgrade=3, resume=0             | revert b                       | new new new |
      fails start b   | restart=3, resume=0             | revert b; start b              | changed changed changed |
      fails start b   | restart=3, resume=3, rollback=0 | stop a; revert a; start a      | old old old |
      fails start b   | upgrade=3, resume=3, rollback=0 | stop a; install a 1.0; start a | old old old  | a runs 1.0
      fails start b   | upgrade=3, rollback=0           | install b 1.0; start b         | old old old |
      ill b           | restart=3, rollback=0           |                                | old old old |
      fails start b   | restart=3, resume=3             | install b 2.0                  | changed down old | the files of 2.0
      fails start b   | upgrade=3, rollback=2           | install b 2.0; start b; stop b | new down old | it converts the data
      # `at_once`: after a, b and c go together
      ill b c           | upgrade --set at_once=2=3, rollback=0 |                  | old old old |
      ill b c           | restart --set at_once=2=3, rollback=0 | stop c           | old old old |
      fails command b c | upgrade --set at_once=2=3, resume=0   | start b; start c | new new new |
      # `--limit`
      fails command b | upgrade --limit b=3, resume=0   | start b | old new old |
      fails start b   | upgrade --limit b=3, rollback=3 | stop c  | old old down | c is silent
      ill b           | upgrade --limit b=3, rollback=2 | stop a  | down new old | b was not stopped: a is silent
      # `--give-up`
      fails command b | upgrade=3, resume --give-up c --reason dead=0             | stop c | new new down |
      fails start b   | upgrade --limit b=3, rollback --give-up c --reason dead=0 | stop c | old old down |
      fails start b   | upgrade=3, rollback --give-up b --reason dead=2           |        | new down old | a shares a with b
      """)
  void theStoryEndsAsItShould(String trouble, String commands, @Nullable String meddling, String end,
      @Nullable String said)
      throws IOException {
    var all = List.of(commands.split(", "));
    shell(WORDS + trouble);
    type(all.getFirst());
    shell(meddling == null ? "" : WORDS + meddling);
    int start = transcript.length();
    for (var command : all.subList(1, all.size())) {
      type(command);
    }
    assertEquals(end, read("state"), transcript::toString);
    assertTrue(said == null || transcript.indexOf(said, start) > 0, transcript::toString);
  }

  private void type(String command) throws IOException {
    int sign = command.lastIndexOf('=');
    var words = List.of(command.substring(0, sign).split(" "));
    var verb = words.getFirst();
    assertTrue(screen.isEmpty() || screen.contains("upg " + verb), transcript::toString);
    var result = session.run(Stream.of(screen.isEmpty() ? firstCommand(verb) : Stream.of(verb), words.stream().skip(1),
        Stream.of("--yes")).flatMap(part -> part).toArray(String[]::new));
    screen = result.seen();
    shell(STATE);
    transcript.append("$ upg ").append(command).append('\n').append(screen);
    assertEquals("", read("violations"), transcript::toString);
    assertEquals(Integer.parseInt(command.substring(sign + 1)), result.code(), transcript::toString);
  }

  private Stream<String> firstCommand(String job) {
    var changes = Stream.of("files=" + folder + "/{name}/next=conf", "command=sh ../change command",
        "undo_command=sh ../change undo", "heal_timeout=20s");
    var programs = job.equals("upgrade")
        ? Stream.of("version=1.1", "install_command=sh ../change install")
        : Stream.<String>empty();
    return Stream.concat(Stream.of("run", job + ".upg", "-i", "hosts.ini"),
        Stream.concat(changes, programs).flatMap(one -> Stream.of("--set", one)));
  }
}
