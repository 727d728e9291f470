package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Quantities;
import dev.upg.lint.Constants;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A limit below what the library says the thing takes. */
final class TimeoutTooShort extends Rule {
  TimeoutTooShort() {
    super(Code.TIMEOUT_TOO_SHORT, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(WaitUntil.class, this::await);
    on.each(Expression.Call.class, this::call);
  }

  private void await(WaitUntil wait, Place at) {
    var limit = wait.timeout().flatMap(timeout -> new Constants(at, at.lets()).duration(timeout));
    if (limit.isEmpty()) {
      return;
    }
    Children.walk(wait.condition(), node -> {
      if (node instanceof Expression.Call call) {
        at.called(call).flatMap(function -> function.marks().get(Mark.Kind.TAKES)).ifPresent(mark -> {
          var least = Quantities.duration(mark.words().getFirst());
          if (least.filter(time -> limit.get().compareTo(time) < 0).isPresent()) {
            report(wait.timeout().orElseThrow(), call, mark.words().getFirst(), at);
          }
        });
      }
    });
  }

  private void call(Expression.Call call, Place at) {
    var called = at.called(call);
    if (called.isEmpty()) {
      return;
    }
    for (var mark : called.get().marks().all()) {
      if (mark.kind() != Mark.Kind.LEAST || mark.words().size() < 2) {
        continue;
      }
      var argument = Arguments.of(call, mark.words().get(0), at);
      var least = Quantities.duration(mark.words().get(1));
      var given = argument.flatMap(value -> new Constants(at, at.lets()).duration(value));
      if (given.isPresent() && least.filter(time -> given.get().compareTo(time) < 0).isPresent()) {
        report(argument.get(), call, mark.words().get(1), at);
      }
    }
  }

  private void report(Expression limit, Expression.Call call, String least, Place at) {
    at.report(finding("This timeout is too short for `" + at.called(call).orElseThrow().qualifiedName() + "`",
        limit.span(), "shorter than " + least)
        .related(call.span(), "documented to take at least " + least)
        .help("Allow at least " + least + "."));
  }
}
