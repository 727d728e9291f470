package dev.upg.language.check;

import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.tree.Declaration;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type.NodeWith;
import dev.upg.language.type.Type.RecordOf;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.value.Quantities;
import dev.upg.language.value.Version;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks the arguments of a function's marks.
 *
 * @param written all of its marks, valid or not
 */
record MarkArguments(CheckedFunction function, Marks written) {
  private static final int MANY = Integer.MAX_VALUE;

  private enum Type {
    NODE, FUNCTION, MEMBER, CHECK, CONDITION, REMEDIES, STEP, NEED, DURATION, PARAMETER, FIELD, VERSION, TEXT
  }

  /** @param rest the type of every argument after the first */
  private record Form(String usage, int least, int most, Type first, Type rest) {}

  private static Form form(Mark.Kind kind) {
    return switch (kind) {
      case DISRUPTS, STARTS, DRAINS, PREPARES, FINALIZES, DESTROYS, CLUSTER, HARMFUL, DUE, SHARDED, DOWN, STOPPED,
          STATUS, ADDED, INTERNAL ->
        new Form("", 0, 0, Type.TEXT, Type.TEXT);
      case INTERLOCK -> new Form(" [PROBE[, PROBE]]", 0, 2, Type.CHECK, Type.CHECK);
      case RESUMABLE -> new Form(" PROBE", 1, 1, Type.CONDITION, Type.CONDITION);
      case REMEDIES -> new Form(" PROBE", 1, 1, Type.REMEDIES, Type.REMEDIES);
      case ROLLBACK -> new Form(" PLAYBOOK", 0, MANY, Type.TEXT, Type.TEXT);
      case GATE -> new Form(" [node]", 0, 1, Type.NODE, Type.NODE);
      case COVERS -> new Form(" PARAMETER[.FIELD], …", 1, MANY, Type.FIELD, Type.FIELD);
      case EXCUSES -> new Form(" PARAMETER, …", 1, MANY, Type.PARAMETER, Type.PARAMETER);
      case STEP -> new Form(" STEP", 1, 1, Type.STEP, Type.STEP);
      case BRIEF -> new Form(" [NAME, …]", 0, MANY, Type.FUNCTION, Type.FUNCTION);
      case ORDER -> new Form(" GROUP, GROUP, …", 2, MANY, Type.TEXT, Type.TEXT);
      case LEADER_LAST -> new Form(" NAME [for GROUP, …]", 1, 1, Type.FUNCTION, Type.FUNCTION);
      case UNDO, SCOPE -> new Form(" NAME", 1, 1, Type.FUNCTION, Type.FUNCTION);
      case TAKES -> new Form(" DURATION", 1, 1, Type.DURATION, Type.DURATION);
      case LEAST -> new Form(" PARAMETER DURATION", 2, 2, Type.PARAMETER, Type.DURATION);
      case KEEPS, CURRENT -> new Form(" PARAMETER", 1, 1, Type.PARAMETER, Type.PARAMETER);
      case AFTER -> new Form(" NAME, …", 1, MANY, Type.FUNCTION, Type.FUNCTION);
      case NEEDS -> new Form(" NAME, … [for GROUP, …]", 1, MANY, Type.NEED, Type.NEED);
      case VERSIONS -> new Form(" PARAMETER FROM [TO]", 2, 3, Type.PARAMETER, Type.VERSION);
      case REQUIRES -> new Form(" MEMBER, …", 1, MANY, Type.MEMBER, Type.MEMBER);
      case UNAVAILABLE -> new Form(" WHY", 1, MANY, Type.TEXT, Type.TEXT);
      case DEPRECATED -> new Form(" [use NAME] WHY", 1, MANY, Type.TEXT, Type.TEXT);
    };
  }

  Optional<Marks.Mistake> mistake(Mark mark) {
    var form = form(mark.kind());
    var name = mark.kind().word();
    var words = mark.words();
    var title = "Invalid arguments for `@" + name + "`";
    if (words.size() < form.least() || words.size() > form.most()) {
      return Optional
          .of(new Marks.Mistake(name, mark.rest(), title, "@" + name, "expected `@" + name + form.usage() + "`"));
    }
    var misplaced = misplaced(mark.kind());
    if (misplaced.isPresent()) {
      return Optional
          .of(new Marks.Mistake(name, mark.rest(), "Misplaced mark `@" + name + "`", "@" + name, misplaced.get()));
    }
    return IntStream.range(0, words.size()).boxed()
        .flatMap(at -> problem(at == 0 ? form.first() : form.rest(), words.get(at))
            .map(label -> new Marks.Mistake(name, mark.rest(), title, words.get(at), label)).stream())
        .findFirst();
  }

  private Optional<String> misplaced(Mark.Kind kind) {
    return switch (kind) {
      case HARMFUL -> unless(function.declaration() instanceof Declaration.Scope scope && !scope.staysOnFailure(),
          "needs a scope without `leave on failure skip`");
      case RESUMABLE -> unless(function.signature().kind() == Signature.Kind.ACTION
          && function.signature().result() == Simple.NOTHING, "needs an action without a result");
      case REMEDIES -> unless(function.declaration() instanceof Declaration.Function declared
          && declared.body().isPresent() && function.signature().kind().effect() != Effect.PURE,
          "needs an action or a probe");
      case CURRENT -> unless(function.declaration() instanceof Declaration.Scope, "needs a scope");
      case STATUS -> unless(isProbeWithResultOf(function, "Status"), "needs a probe that returns a `report.Status`");
      case STOPPED ->
        unless(isProbeWithResultOf(function, "unhealthy"), "needs a probe that returns a `list<report.Finding>`");
      case DOWN -> unless(function.signature().kind() == Signature.Kind.PROBE
          && function.declaration() instanceof Declaration.Function declared && declared.body().isPresent()
          && function.signature().result() == Simple.BOOL
          && function.signature().parameters().stream().anyMatch(parameter -> parameter.type() instanceof NodeWith),
          "needs a probe of a node that returns a `bool`");
      case REQUIRES, ADDED -> unless(function.isMember(), "needs a member of an interface");
      case ROLLBACK -> Optional.of("belongs above `playbook`");
      default -> Optional.empty();
    };
  }

  /** Whether it is a probe with a body, and returns the same type as this function of module {@code report}. */
  private static boolean isProbeWithResultOf(CheckedFunction function, String name) {
    return function.signature().kind() == Signature.Kind.PROBE
        && function.declaration() instanceof Declaration.Function declared && declared.body().isPresent()
        && function.module().uses().values().stream().filter(used -> used.isLibrary() && used.name().equals("report"))
            .flatMap(report -> report.function(name).stream())
            .anyMatch(model -> model.signature().result().equals(function.signature().result()));
  }

  private Optional<String> problem(Type type, String word) {
    return switch (type) {
      case TEXT -> Optional.empty();
      case NODE -> unless(word.equals("node"), "expected `node` or nothing");
      case DURATION -> unless(Quantities.duration(word).isPresent(), "expected a duration like `30s`");
      case VERSION -> unless(Version.isValid(word), "expected a version like `2.5.0`");
      case PARAMETER -> among(function.parameters().stream().map(parameter -> parameter.name().text()), word,
          "not a parameter of `" + function.signature().name() + "`");
      case FIELD -> written.isClusterGate() || written.isNodeGate()
          ? among(coverable(), word, "expected `none`, or for a cluster's gate a parameter or its field")
          : Optional.of("needs `@gate` on the same function");
      case STEP -> among(Stream.of(Mark.Step.values()).map(Mark.Step::word), word, "not a step of a rolling change");
      case NEED -> Mark.Step.named(word).isPresent() ? Optional.empty() : problem(Type.FUNCTION, word);
      case MEMBER -> among(function.module().functions().values().stream().filter(CheckedFunction::isMember)
          .map(member -> member.signature().name()), word, "not a function among the members of this interface");
      case CHECK -> among(probes(returning(Simple.NOTHING)), word,
          "expected a probe of this module with the same parameters and no result");
      case CONDITION -> among(probes(returning(Simple.BOOL)), word,
          "expected a probe of this module with the same parameters that returns a `bool`");
      case REMEDIES -> among(probes(probe -> isProbeWithResultOf(probe, "after_correcting")), word,
          "expected a probe of this module with the same parameters that returns a `list<report.Remedy>`");
      case FUNCTION -> among(Stream.concat(Stream.of(function.module()), function.module().uses().values().stream())
          .flatMap(module -> Stream.concat(module.functions().keySet().stream(), module.exports().keySet().stream())),
          word,
          "not defined in this module or any module it uses");
    };
  }

  /** The module's probes with the function's parameters. */
  private Stream<String> probes(Predicate<CheckedFunction> hasResult) {
    return function.module().functions().values().stream().filter(hasResult).map(CheckedFunction::signature)
        .filter(other -> other.kind() == Signature.Kind.PROBE
            && other.parameters().equals(function.signature().parameters()))
        .map(Signature::name);
  }

  private static Predicate<CheckedFunction> returning(Simple result) {
    return other -> other.signature().result() == result;
  }

  private Stream<String> coverable() {
    return Stream.concat(Stream.of("none"),
        function.signature().parameters().stream().filter(any -> !written.isNodeGate())
            .flatMap(parameter -> Stream.concat(Stream.of(parameter.name()), parameter.type() instanceof RecordOf record
                ? record.fields().stream().map(field -> parameter.name() + "." + field.name())
                : Stream.empty())));
  }

  private static Optional<String> unless(boolean isValid, String problem) {
    return isValid ? Optional.empty() : Optional.of(problem);
  }

  private static Optional<String> among(Stream<String> names, String word, String problem) {
    var known = names.distinct().toList();
    return known.contains(word) ? Optional.empty() : Optional.of(Spelling.label(word, known, problem));
  }
}
