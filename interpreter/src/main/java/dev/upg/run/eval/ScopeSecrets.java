package dev.upg.run.eval;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Statement;
import dev.upg.run.effect.Failure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The variables of a scope that contain a secret from a response. An argument, such as a token, may expire, so a later process obtains it again.
 * What the scope has probed itself is the setting to restore, so that is saved.
 */
public record ScopeSecrets(Declaration.Scope scope, Frame inside) {
  /** The variables are evaluated together, so all are saved if one must be. */
  public List<String> obtainedAgain() {
    var parameters = scope.parameters().stream().map(parameter -> parameter.name().text());
    var computed = variables().filter(any -> probed().isEmpty()).map(let -> let.name().text());
    return Stream.concat(parameters, computed).filter(this::isObtained).toList();
  }

  /** Fails if the scope has probed a secret that the journal can't keep */
  public void requireSaved() {
    if (!inside.program().bound().secrets().isEmpty()) {
      return;
    }
    probed().ifPresent(let -> {
      throw Failure.of(Diagnostic
          .failed(Code.BAD_VALUE, "The scope can't save the secret `" + let.name().text() + "` for `upg abort`",
              let.name().span(), "the run has no secret parameter to encrypt it with")
          .help(
              "If it is a token, obtain it outside the scope and pass it as an argument. Otherwise, declare and set any `secret` parameter."));
    });
  }

  private Stream<Statement.Let> variables() {
    return scope.before().stream().filter(Statement.Let.class::isInstance).map(Statement.Let.class::cast);
  }

  private Optional<Statement.Let> probed() {
    return variables().filter(let -> isObtained(let.name().text()) && LookingParts.looks(let.value(), inside.module()))
        .findFirst();
  }

  private boolean isObtained(String name) {
    var names = inside.environment();
    return names.has(name) && inside.reporter().obtained().isIn(names.get(name));
  }
}
