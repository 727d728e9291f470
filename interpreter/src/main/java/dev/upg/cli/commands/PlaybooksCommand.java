package dev.upg.cli.commands;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upg playbooks}. */
@Command(name = "playbooks", customSynopsis = "upg playbooks [NAME]", description = {
    "List the ready-made playbooks, or print one."}, footer = {"", "Examples:",
        "  upg playbooks", "  upg playbooks kafka           only those for Kafka",
        "  upg playbooks kafka/upgrade   its parameters and steps"})
final class PlaybooksCommand extends Subcommand {
  @Parameters(arity = "0..1", paramLabel = "NAME", completionCandidates = ReadyMade.Names.class, description = "A database, or one of its playbooks.")
  private Optional<String> name = Optional.empty();

  @Override
  int execute() throws IOException {
    var out = environment.out();
    var one = name.flatMap(ReadyMade::named);
    if (one.isPresent()) {
      out.print(one.get().text());
      return Exit.FINE;
    }
    var prefix = name.map(text -> text.endsWith("/") ? text : text + "/").orElse("");
    var listed = ReadyMade.listed().stream().filter(playbook -> playbook.name().startsWith(prefix)).toList();
    if (listed.isEmpty()) {
      return environment.refuse(name.map(PlaybooksCommand::unknown)
          .orElse("This installation has no ready-made playbooks; they belong in share/upg/playbooks"));
    }
    int width = listed.stream().mapToInt(playbook -> playbook.name().length()).max().orElseThrow();
    for (var playbook : listed) {
      var sentence = playbook.doc().orElse("").replace('\n', ' ').replaceFirst("(?<=\\.) .*", "");
      out.println(playbook.name() + " ".repeat(width + 2 - playbook.name().length()) + sentence);
    }
    out.println("""

        Read one:   upg playbooks NAME
        Run it:     upg run NAME -i INVENTORY
        Copy it:    upg new NAME""");
    ReadyMade.directory().ifPresent(directory -> out.println("Manual:     " + directory.resolve(prefix + "README.md")));
    return Exit.FINE;
  }

  static String unknown(String name) {
    return "There is no ready-made playbook `" + name + "`\n"
        + ReadyMade.advice(name).orElse("`upg playbooks` lists them.");
  }
}
