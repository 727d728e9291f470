package dev.upg.cli.options;

import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Refusal;
import dev.upg.language.compile.ProjectFile;
import dev.upg.language.value.Quantities;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.HeldJournal;
import dev.upg.run.journal.RunStore;
import dev.upg.run.journal.StoreException;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.ThisProcess;
import dev.upg.run.store.Controller;
import dev.upg.run.store.PostgresStore;
import dev.upg.run.store.StoreTimeouts;
import dev.upg.run.store.postgres.PostgresAddress;
import dev.upg.run.store.postgres.PostgresException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Chooses where runs are kept. The command line wins over the environment, and that over {@code .upg.yml}. */
public final class StoreOptions {
  private static final String LOCAL = "local";

  @Option(names = "--store", paramLabel = "URL", description = "Where runs are kept: postgresql://USER@HOST/DB, or `local` for "
      + ".upg/runs. The default is UPG_STORE, then .upg.yml, then local.")
  private Optional<String> url = Optional.empty();

  @Option(names = "--cluster", paramLabel = "NAME", description = "The cluster's name in the store. Default: UPG_CLUSTER, then .upg.yml.")
  private Optional<String> cluster = Optional.empty();

  @FunctionalInterface
  public interface Work {
    int with(RunStore store) throws IOException, InterruptedException, EarlierRuns.Unavailable, Refusal;
  }

  /** For a command that declares {@code --store} itself. */
  public static StoreOptions of(Optional<String> url) {
    var options = new StoreOptions();
    options.url = url;
    return options;
  }

  /** Opens the store for a command, and turns the usual failures into messages and an exit status. */
  public int use(Environment environment, Work work) throws IOException, InterruptedException {
    return use(environment, false, work);
  }

  /** @param practice if so, only {@code --store} selects a store */
  public int use(Environment environment, boolean practice, Work work) throws IOException, InterruptedException {
    try (var store = practice && url.isEmpty() ? new FolderStore(environment.directory()) : open(environment)) {
      environment.activity().show(store.isShared() ? "Reading runs from the store" : "Reading runs");
      return work.with(store);
    } catch (Refusal e) {
      return e.tell(environment);
    } catch (EarlierRuns.Unavailable e) {
      return environment.refuse(e.getMessage());
    } catch (HeldJournal e) {
      environment.refuse(e.advice());
      return Exit.HELD;
    } catch (StoreException e) {
      return new Refusal(List.of(e.diagnostic())).tell(environment);
    }
  }

  private RunStore open(Environment environment) throws Refusal, StoreException {
    var file = url.equals(Optional.of(LOCAL)) ? Map.<String, String>of() : nearestFile(environment);
    Function<String, Optional<String>> setting = name -> environment.variable().apply(variable(name))
        .or(() -> Optional.ofNullable(file.get(name)));
    if (Stream.concat(url.stream(), cluster.stream()).anyMatch(String::isBlank)) {
      throw new Refusal("`--store` and `--cluster` can't be empty; check for an unset shell variable");
    }
    var chosen = url.or(() -> setting.apply("store")).orElse(LOCAL).strip();
    if (chosen.equals(LOCAL)) {
      if (cluster.isPresent()) {
        throw new Refusal("`--cluster` needs a store: pass `--store URL` or set UPG_STORE");
      }
      return new FolderStore(environment.directory());
    }
    var name = cluster.or(() -> setting.apply("cluster")).map(String::strip);
    if (name.filter(text -> !text.matches("\\P{Cc}{1,200}")).isPresent()) {
      throw new Refusal("A cluster name must have 1 to 200 characters, on one line");
    }
    var timeouts = new StoreTimeouts(duration("store-lease", setting, StoreTimeouts.DEFAULT.lease()),
        duration("store-timeout", setting, StoreTimeouts.DEFAULT.outage()));
    return new PostgresStore(address(chosen, setting.apply("store"), environment), name, timeouts,
        Controller.current(ThisProcess.machine()), Clock.system(), environment::refuse);
  }

  /** Hints name the store without its password. If the configured URL is the same store, its password is used. */
  private static PostgresAddress address(String chosen, Optional<String> configured, Environment environment)
      throws StoreException {
    var address = parse(chosen, environment);
    try {
      var other = configured.isPresent() ? parse(configured.get().strip(), environment) : address;
      return other.toString().equals(chosen) ? other : address;
    } catch (StoreException overridden) {
      return address;
    }
  }

  public static PostgresAddress parse(String url, Environment environment) throws StoreException {
    var variables = new HashMap<String, String>();
    PostgresAddress.variables()
        .forEach(name -> environment.variable().apply(name).ifPresent(value -> variables.put(name, value)));
    try {
      return PostgresAddress.parse(url, variables, environment.directory());
    } catch (PostgresException e) {
      throw new StoreException(e.getMessage(), e.help());
    }
  }

  private static Duration duration(String name, Function<String, Optional<String>> setting, Duration usual)
      throws Refusal {
    var text = setting.apply(name);
    return text.isEmpty()
        ? usual
        : Quantities.duration(text.get().strip())
            .filter(time -> time.toSeconds() >= 1 && time.compareTo(Duration.ofDays(1)) <= 0)
            .orElseThrow(() -> new Refusal(variable(name) + ", or `" + name + "` in " + ProjectFile.NAME
                + ", expects a duration from 1s to 1d, such as 30s; found `" + text.get() + "`"));
  }

  private static String variable(String setting) {
    return "UPG_" + setting.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static Map<String, String> nearestFile(Environment environment) throws Refusal {
    try {
      return ProjectFile.nearest(environment.directory()).settings();
    } catch (ProjectFile.Invalid e) {
      throw new Refusal(List.of(e.diagnostic()));
    }
  }
}
