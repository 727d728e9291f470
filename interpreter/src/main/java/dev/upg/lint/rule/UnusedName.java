package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.SourceUnit;
import dev.upg.lint.Edit;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.List;

/** A name that nothing uses: a left-over, or the wrong one was used. */
final class UnusedName extends Rule {
  UnusedName() {
    super(Code.UNUSED_NAME, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.file(this::file);
  }

  private void file(Place at) {
    var uses = new Uses(at);
    var unit = at.module().unit();
    unit.uses().stream().filter(use -> !uses.module(use))
        .forEach(use -> report(use.shownName(), "module", List.of(Edit.removeLine(use.span())), at));
    // Other files may use a module's public names.
    unit.declarations().stream().filter(one -> at.program().isPresent() || one.name().text().startsWith("_"))
        .filter(one -> !uses.anywhere(one.name()) && !isStatus(one, at))
        .forEach(one -> report(one.name(), Uses.kind(one), List.of(), at));
    if (unit instanceof SourceUnit.Playbook playbook) {
      playbook.groups().stream().filter(group -> !uses.anywhere(group.name()))
          .forEach(group -> report(group.name(), "group", List.of(), at));
      var unused = uses.unusedIn(playbook);
      MissingCheck.unenforced(playbook, at).forEach(unused::remove);
      unused.forEach((name, fix) -> report(name, "name", fix, at));
    }
    unit.declarations()
        .forEach(declaration -> uses.unusedIn(declaration).forEach((name, fix) -> report(name, "name", fix,
            at)));
  }

  /** upg itself calls such a probe. */
  private static boolean isStatus(Declaration declaration, Place at) {
    return at.module().function(declaration.name().text()).filter(function -> function.marks().has(Mark.Kind.STATUS))
        .isPresent();
  }

  private void report(Name name, String kind, List<Edit> fix, Place at) {
    at.report(
        finding("The " + kind + " `" + name.text() + "` is never used", name.span(), "declared here")
            .help("Remove it, or check whether another name was meant."),
        fix);
  }
}
