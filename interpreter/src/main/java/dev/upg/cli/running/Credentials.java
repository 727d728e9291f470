package dev.upg.cli.running;

import dev.upg.cli.options.RunFacts;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.journal.StoreException;
import dev.upg.run.session.RunIdentity;
import dev.upg.show.notify.Target;
import java.util.List;
import java.util.stream.Stream;

/** The tokens and passwords that a local command can read from upg's options and environment, whether or not upg uses them. */
final class Credentials {
  private Credentials() {}

  /** One that the playbook itself has in plain text is left out: its commands must match on a resume without it. */
  static List<String> toMask(Environment environment, RunOptions options, Bound bound) {
    var webhooks = Stream.concat(options.policy().targets().stream().map(Target::secrets),
        environment.variable().apply("UPG_NOTIFY").stream().flatMap(text -> Stream.of(text.strip().split("\\s+")))
            .map(Credentials::ofWebhook));
    var store = environment.variable().apply("UPG_STORE").stream().map(url -> ofStore(url.strip(), environment));
    var all = Stream.concat(webhooks, store).flatMap(List::stream).distinct().toList();
    var plain = all.isEmpty() ? "" : plainInputs(bound);
    return all.stream().filter(secret -> !plain.contains(secret)).toList();
  }

  private static List<String> ofWebhook(String text) {
    try {
      return Target.of(text).secrets();
    } catch (IllegalArgumentException e) {
      return ofInvalid(text);
    }
  }

  private static List<String> ofStore(String url, Environment environment) {
    try {
      return StoreOptions.parse(url, environment).toMask();
    } catch (StoreException e) {
      return ofInvalid(url);
    }
  }

  /** A variable that isn't used may be invalid. If it looks like a URL, any part of it may be secret. */
  private static List<String> ofInvalid(String text) {
    return text.matches(".+[/@=].+.") ? List.of(text) : List.of();
  }

  private static String plainInputs(Bound bound) {
    return RunIdentity.files(bound).values() + " " + RunFacts.parameters(bound)
        + bound.nodes().map(Value.NodeRef::variables).toList();
  }
}
