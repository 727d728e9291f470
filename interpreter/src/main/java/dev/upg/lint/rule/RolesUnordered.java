package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Trace;
import java.util.List;
import java.util.function.Predicate;

/** Servers of several roles in another order than the one that the database's documentation gives. */
final class RolesUnordered extends Rule {
  RolesUnordered() {
    super(Code.ROLES_UNORDERED, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.file(at -> {
      var trace = at.trace();
      var roles = trace.events().stream().flatMap(event -> event.term().marks().get(Mark.Kind.ORDER).stream())
          .findFirst()
          .map(Mark::words).orElse(List.of());
      for (var event : trace.events()) {
        event.term().marks().get(Mark.Kind.AFTER).stream().flatMap(mark -> mark.words().stream())
            .forEach(name -> check(event, name,
                other -> other.term().calledName().equals(name) && Commands.isChange(other.term()), at));
        if (!roles.isEmpty() && trace.disrupts(event) && !event.is(Mark.Step.INSTALL) && !event.is(Mark.Step.START)
            && roles.stream().anyMatch(role -> has(event, role))) {
          roles.stream().takeWhile(role -> !has(event, role))
              .forEach(role -> check(event, role, other -> trace.disrupts(other) && has(other, role), at));
        }
      }
    });
  }

  private static boolean has(Trace.Event event, String role) {
    return event.nodes().filter(nodes -> nodes.are(role)).isPresent();
  }

  private void check(Trace.Event event, String name, Predicate<Trace.Event> comesFirst, Place at) {
    at.trace().events().stream().filter(comesFirst).findFirst().filter(other -> other.index() > event.index())
        .ifPresent(later -> at
            .report(finding(event.name() + " is called too early", event.site(), "must run after `" + name + "`")
                .related(later.site(), "called later, here")));
  }
}
