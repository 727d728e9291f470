package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the functions that seem meant for an interface, but that it never calls. That is an error only in a playbook that relies on the member and
 * doesn't call the function itself, so a module alone gets warnings.
 */
public final class IdleMembers {
  private final List<CheckedModule> files;
  private final Optional<CheckedProgram> program;
  private final Predicate<CheckedFunction> isReliedOn;
  private final Diagnostics diagnostics;
  private final Set<CheckedFunction> called = new HashSet<>();

  private IdleMembers(List<CheckedModule> files, Optional<CheckedProgram> program,
      Predicate<CheckedFunction> isReliedOn,
      Diagnostics diagnostics) {
    this.files = files;
    this.program = program;
    this.isReliedOn = isReliedOn;
    this.diagnostics = diagnostics;
    for (var file : files) {
      file.resolutions().values().forEach(call -> call.function().ifPresent(called::add));
    }
  }

  static void check(CheckedModule module, Diagnostics diagnostics) {
    new IdleMembers(List.of(module), Optional.empty(), function -> false, diagnostics).check();
  }

  static void check(CheckedProgram program, Diagnostics diagnostics) {
    var files = program.module().reachableModules().stream()
        .filter(module -> !module.isLibrary() && module.host() == module).toList();
    // A run or a plan of an earlier release continues as it began.
    new IdleMembers(files, Optional.of(program),
        function -> !program.hasOtherLibrary() && reach(program).functions().contains(function), diagnostics).check();
  }

  /** What a playbook that relies on every member would get for this module. */
  public static List<Diagnostic> ifReliedOn(CheckedModule module) {
    var diagnostics = new Diagnostics();
    new IdleMembers(List.of(module), Optional.empty(), function -> true, diagnostics).check();
    return diagnostics.sorted();
  }

  private void check() {
    for (var members : files.stream().flatMap(file -> file.members().stream()).toList()) {
      for (var declared : members.template().unit().members()) {
        members.binding().function(declared.name().text()).ifPresent(member -> {
          var bound = members.binding().bound().get(member);
          if (bound != null) {
            checkRequirements(member, bound.function(), members);
            checkSecondCaller(member, bound.function(), members);
          } else if (!declared.isRequired() && members.named(declared.name().text()).isEmpty()) {
            checkNamesake(member, members);
            checkSpelling(member, members);
          }
        });
      }
    }
  }

  private void checkRequirements(CheckedFunction member, CheckedFunction own, Members members) {
    for (var name : member.marks().get(Mark.Kind.REQUIRES).map(Mark::words).orElse(List.of())) {
      var required = members.binding().function(name).orElseThrow();
      if (!members.binding().bound().containsKey(required) && !called.contains(own)) {
        diagnostics.add(finding(isReliedOn.test(own), "`" + member.signature().name() + "` needs `" + name + "`",
            place(own, members), "without it, `" + members.template().name() + "` never calls this")
            .help("Add `" + members.header(required) + " { … }`. If this function isn't that member, rename it."));
      }
    }
  }

  private void checkSecondCaller(CheckedFunction member, CheckedFunction own, Members members) {
    if (members.isAddedAndUnnamed(member) && own.signature().kind().effect() == Effect.ACTION && called.contains(own)
        && isCalledByInterface(own, members)) {
      diagnostics.add(Diagnostic
          .warning(Code.BAD_MEMBER, "`" + members.template().name() + "` calls `" + member.signature().name() + "` too",
              place(own, members), "has the name of a member, and another file calls it")
          .help("If it is that member, write " + binding(member) + ". Otherwise, rename it."));
    }
  }

  private void checkNamesake(CheckedFunction member, Members members) {
    var name = member.signature().name();
    members.host().function(name).filter(own -> !own.equals(member))
        .ifPresent(own -> members.whyOnlyNamesake(member, own).ifPresent(why -> diagnostics.add(Diagnostic
            .warning(Code.BAD_MEMBER, notCalled(name, members), place(own, members), why)
            .help("If it is the member `" + members.header(member) + "`, write " + binding(member)
                + ". Otherwise, rename it."))));
  }

  private void checkSpelling(CheckedFunction member, Members members) {
    var wanted = member.signature().name();
    for (var declaration : members.host().unit().declarations()) {
      var name = declaration.name().text();
      var own = members.host().function(name).filter(function -> isUnused(function, declaration, members.host()));
      if (own.isEmpty() || members.binding().function(name).filter(same -> !same.isPrivate()).isPresent()) {
        continue;
      }
      boolean fits = members.mismatch(member.signature(), own.get().signature()).isEmpty();
      boolean isMisspelled = isMisspelling(name, wanted, fits);
      // A file's `fail_over` may be older than the member `take_over`.
      boolean isSimilar = fits && !member.marks().has(Mark.Kind.ADDED)
          && own.get().signature().kind() == member.signature().kind() && !own.get().isPrivate()
          && !(declaration instanceof Declaration.Export) && Spelling.nearest(wanted, List.of(name)).isPresent();
      if (isMisspelled || isSimilar) {
        diagnostics
            .add(finding(isMisspelled && isReliedOn.test(member), notCalled(name, members), declaration.name().span(),
                "did you mean `" + wanted + "`?")
                .help("Rename it: to `" + wanted + "` if it is that member, or else to something different."));
      }
    }
  }

  /** One letter turns a single word into another, as in {@code state} and {@code stage}, so the signature must fit too. */
  private static boolean isMisspelling(String name, String member, boolean fits) {
    // `stop_servers` has another job than `stop_server`.
    if (name.equals(member + "s")) {
      return false;
    }
    return letters(name).equals(letters(member))
        || (Spelling.isTypo(letters(name), letters(member)) && (fits || member.contains("_")));
  }

  private static String letters(String name) {
    return name.replace("_", "").toLowerCase(Locale.ROOT);
  }

  private boolean isUnused(CheckedFunction function, Declaration declaration, CheckedModule file) {
    boolean isPassedOn = !(declaration instanceof Declaration.Export) && file.passesOn(function);
    return function.signature().kind() != Signature.Kind.RECORD && !called.contains(function) && !isPassedOn
        && !function.marks().isCalledAtEnd() && file.implemented().stream()
            .flatMap(binding -> binding.bound().values().stream())
            .noneMatch(bound -> bound.function().equals(function));
  }

  private boolean isCalledByInterface(CheckedFunction own, Members members) {
    return program.stream().flatMap(playbook -> reach(playbook).parts().stream())
        .filter(part -> part.module() == members.binding())
        .flatMap(part -> Children.all(part.code(), Expression.Call.class).stream())
        .anyMatch(call -> members.binding().called(call).equals(Optional.of(own)));
  }

  private static Reach reach(CheckedProgram playbook) {
    return Reach.from(playbook, module -> !module.host().isLibrary());
  }

  /** Its name in the implementing file, which may only re-export it. */
  private static Span place(CheckedFunction own, Members members) {
    return members.host().unit().declarations().stream().map(Declaration::name)
        .filter(name -> members.host().function(name.text()).equals(Optional.of(own))).findFirst()
        .orElse(members.use().name()).span();
  }

  private static String notCalled(String function, Members members) {
    return "`" + members.template().name() + "` doesn't call `" + function + "`";
  }

  private static String binding(CheckedFunction member) {
    var name = member.signature().name();
    return "`" + name + " = " + name + "` in the block of `implements`";
  }

  private static Diagnostic finding(boolean isError, String title, Span at, String label) {
    return isError
        ? Diagnostic.error(Code.BAD_MEMBER, title, at, label)
        : Diagnostic.warning(Code.BAD_MEMBER, title, at, label);
  }
}
