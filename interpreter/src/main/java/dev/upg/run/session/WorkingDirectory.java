package dev.upg.run.session;

import dev.upg.language.value.Value;
import dev.upg.run.history.RunRecord;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the commands of {@code this_machine()} run. Only a run in a store records that: any other is continued from its own directory.
 *
 * @param earlier the run that is continued or rolled back
 * @param current the directory of this process
 */
public record WorkingDirectory(Optional<RunRecord> earlier, Path current) {
  static final String FACT = "working-directory";

  /** The recorded one, if it exists for the same user on the same machine. Elsewhere, that path may be somebody else's checkout. */
  public Path path() {
    return earlier.filter(WorkingDirectory::beganHere).map(run -> run.opened().facts().get(FACT)).map(File::new)
        .filter(File::isDirectory).map(File::toPath).orElse(current).toAbsolutePath().normalize();
  }

  private static boolean beganHere(RunRecord run) {
    return run.processes().stream().limit(1).allMatch(
        first -> first.host().equals(ThisProcess.machine()) && first.user().equals(System.getProperty("user.name")));
  }

  /** Names the directory, if the run has used this machine and was started somewhere else. */
  Optional<String> notice() {
    return earlier.filter(run -> run.reached().contains(Value.NodeRef.THIS_MACHINE))
        .map(run -> run.opened().facts().get(FACT))
        .filter(first -> !first.equals(current.toAbsolutePath().normalize().toString()))
        .map(first -> "Commands on this machine run in `" + path() + "`"
            + (first.equals(path().toString()) ? ", where the run started." : ". The run started in `" + first + "`."));
  }
}
