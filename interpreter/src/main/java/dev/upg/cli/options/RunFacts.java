package dev.upg.cli.options;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.terminal.Environment;
import dev.upg.language.source.FileErrors;
import dev.upg.run.bind.Bound;
import dev.upg.run.bind.SecretVariables;
import dev.upg.run.session.RunIdentity;
import dev.upg.run.session.ThisProcess;
import dev.upg.show.evidence.ProcessFacts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the log and the evidence begin with: what was run, from where and by whom. */
public final class RunFacts {
  private RunFacts() {}

  public static List<String> lines(RunOptions options, Bound bound, Environment environment) {
    var lines = new ArrayList<String>();
    lines.add(ThisProcess.upg() + ", on " + System.getProperty("user.name") + "@" + ThisProcess.machine());
    lines.add("playbook " + ReadyMade.locate(options.playbook(), environment).toAbsolutePath().normalize());
    options.inventories().forEach(file -> lines.add("inventory " + file.toAbsolutePath().normalize()));
    lines.addAll(options(options));
    parameters(bound).forEach((name, value) -> lines.add("parameter " + name + " = " + value));
    return lines;
  }

  /** Who this process is, and what it works with: for the evidence. */
  public static ProcessFacts process(String how, RunOptions options, Bound bound, Environment environment) {
    return new ProcessFacts(how, System.getProperty("user.name"), ThisProcess.machine(),
        ProcessHandle.current().pid(),
        environment.directory().toAbsolutePath().normalize().toString(), ThisProcess.upg(),
        System.getProperty("java.version"), System.getProperty("os.name") + " " + System.getProperty("os.version"),
        files(options, bound, environment), options(options), parameters(bound));
  }

  private static Map<String, String> files(RunOptions options, Bound bound, Environment environment) {
    var digests = new LinkedHashMap<String, String>();
    var library = new ByteArrayOutputStream();
    int parts = 0;
    for (var file : RunIdentity.files(bound).entrySet()) {
      var text = file.getValue().getBytes(StandardCharsets.UTF_8);
      if (RunIdentity.isOfLibrary(file.getKey())) {
        library.writeBytes((file.getKey() + "\n").getBytes(StandardCharsets.UTF_8));
        library.writeBytes(text);
        parts++;
      } else {
        digests.put("playbook " + file.getKey(), RunIdentity.digest(text));
      }
    }
    if (parts > 0) {
      digests.put("library, " + parts + " files", RunIdentity.digest(library.toByteArray()));
    }
    options.inventories().forEach(file -> digests.put("inventory " + file, digest(environment.resolve(file))));
    return digests;
  }

  private static String digest(Path inventory) {
    try {
      return RunIdentity.digest(Files.readAllBytes(inventory));
    } catch (IOException e) {
      // It was read a moment ago: a folder, a pipe, or a file that is gone now.
      return "not known: " + FileErrors.reason(e);
    }
  }

  /** As given on the command line, but for what {@code --set} gave. */
  private static List<String> options(RunOptions options) {
    var lines = new ArrayList<String>();
    options.groups().forEach((name, groups) -> lines.add("--group " + name + "=" + String.join(",", groups)));
    options.access().sshConfig().ifPresent(file -> lines.add("--ssh-config " + file));
    options.access().transport().ifPresent(transport -> lines.add("--transport " + transport));
    if (!options.access().readsAnsibleConfig()) {
      lines.add(AnsibleOption.NAME);
    }
    options.access().vaultIds().forEach(id -> lines.add("--vault-id " + id));
    options.settingsFile().ifPresent(file -> lines.add("--set-file " + file));
    options.practice().ifPresent(practice -> {
      lines.add("--practice" + practice.folder().map(folder -> " " + folder).orElse("")
          + practice.speed().map(speed -> ", --speed " + speed).orElse(""));
      practice.shape().from().ifPresent(version -> lines.add("--practice-from " + version));
      practice.shape().to().ifPresent(version -> lines.add("--practice-to " + version));
      practice.shape().tools().ifPresent(version -> lines.add("--practice-tools " + version));
      practice.shape().nodes().ifPresent(count -> lines.add("--practice-nodes " + count));
      practice.local().ifPresent(directory -> lines.add("--practice-local " + directory));
      practice.faults().forEach(fault -> lines.add("--fault " + fault));
    });
    if (!options.limit().isEmpty()) {
      lines
          .add("--limit " + String.join(",", options.limit()) + ": of loops; commands outside of loops aren't limited");
    }
    options.window().forEach((name, text) -> lines.add("--" + name + " " + text));
    if (options.policy().yes()) {
      lines.add("--yes");
    }
    options.policy().approved().forEach(name -> lines.add("--approve " + name));
    var onFailure = options.policy().onFailure();
    if (!onFailure.equals(OnFailure.ASK)) {
      lines.add("--on-failure " + onFailure);
    }
    return lines;
  }

  /** By name; secrets are hidden by the types of the parameters. */
  public static Map<String, String> parameters(Bound bound) {
    var parameters = new TreeMap<String, String>();
    bound.parameters().forEach((name, value) -> parameters.put(name,
        SecretVariables.isSecret(name, bound.program()) ? "<hidden>" : value.show()));
    return parameters;
  }
}
