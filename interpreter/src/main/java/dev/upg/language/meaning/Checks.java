package dev.upg.language.meaning;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import java.util.Optional;
import java.util.function.Function;

/**
 * Classifies conditions by their tree, so that every spelling of one means the same. A mark decides, or else the {@link Vocabulary} of a
 * probe's name, or else the probe's body. A probe of one node speaks for that node, and one of a list, or of no node, for the cluster.
 */
public final class Checks {
  private static final int DEEPEST = 4;
  private static final Check NONE = new Check(CheckMeaning.NONE, Gate.NONE);

  /** What a condition needs in order to pass, the weakest first. A server that is down often passes a negated probe. */
  private enum Form {
    OTHER, NEGATED, POSITIVE
  }

  /** @param gate how much lint accepts it for, which gives an unknown probe the benefit of the doubt, negated or not */
  private record Check(CheckMeaning meaning, Gate gate, Form form) {
    Check(CheckMeaning meaning, Gate gate) {
      this(meaning, gate, meaning.suggestsUp() ? Form.POSITIVE : Form.OTHER);
    }

    Check atMost(Form limit) {
      return new Check(meaning, gate, form.compareTo(limit) <= 0 ? form : limit);
    }

    Check and(Check other) {
      return new Check(meaning.and(other.meaning), gate.or(other.gate),
          form.compareTo(other.form) >= 0 ? form : other.form);
    }

    Check or(Check other) {
      return new Check(meaning.or(other.meaning), gate.and(other.gate),
          meaning == CheckMeaning.NONE ? other.form : form)
          .atMost(other.meaning == CheckMeaning.NONE ? form : other.form);
    }

    /** The same probes, with a result that means this. */
    Check showing(CheckMeaning shown, boolean isGate) {
      return meaning == CheckMeaning.NONE
          ? this
          : new Check(shown, isGate ? gate : Gate.NONE, isGate ? form : Form.OTHER);
    }

    /** The same probes, with a state of this name found true or false. */
    Check named(String state, boolean wanted) {
      if (Vocabulary.FILES.names(state) && !Vocabulary.RUNNING.names(state)) {
        return byVocabulary(state, wanted).atMost(Form.OTHER);
      }
      return byVocabulary(state, wanted).atMost(wanted ? Form.POSITIVE : Form.NEGATED);
    }

    private Check byVocabulary(String state, boolean wanted) {
      if ((wanted ? Vocabulary.STOPPED : Vocabulary.RUNNING).names(state) && !Vocabulary.WORK.names(state)) {
        return showing(CheckMeaning.STOPPED, false);
      }
      if ((wanted ? Vocabulary.DOWN : Vocabulary.UP).names(state) || (!wanted && Vocabulary.LEADER.names(state))) {
        return showing(CheckMeaning.ABSENT, false);
      }
      if (wanted ? Vocabulary.UP.names(state) : Vocabulary.TROUBLE.names(state) || Vocabulary.DOWN.names(state)) {
        return meaning == CheckMeaning.UNKNOWN ? showing(CheckMeaning.HEALTHY, true) : this;
      }
      return wanted ? this : showing(CheckMeaning.ABSENT, true);
    }
  }

  /** Whether this is in a lambda that is applied to each item of a list. */
  private final boolean ofAll;
  private final int depth;

  private Checks(boolean ofAll, int depth) {
    this.ofAll = ofAll;
    this.depth = depth;
  }

  /** {@code wanted} is the value with which the condition passes. */
  public static CheckMeaning meaning(Term condition, boolean wanted) {
    var meaning = new Checks(false, 0).of(condition, wanted).meaning();
    return meaning == CheckMeaning.RESPONDS && condition.reaches(function -> function.marks().has(Mark.Kind.GATE))
        ? CheckMeaning.UNKNOWN
        : meaning;
  }

  /** What a condition without gates shows by passing. */
  static Proof proof(Term condition, boolean wanted, boolean waits) {
    var check = new Checks(false, 0).of(condition, wanted);
    return switch (check.meaning() == CheckMeaning.STOPPED ? Form.OTHER : check.form()) {
      case POSITIVE -> waits ? Proof.WAIT : Proof.CHECK;
      case NEGATED -> waits ? Proof.WEAK : Proof.NONE;
      case OTHER -> Proof.NONE;
    };
  }

  public static Gate gate(Term condition, boolean wanted) {
    return new Checks(false, 0).of(condition, wanted).gate();
  }

  /** Whether this calls the library's module {@code file}, which works just as well while the server is down. */
  public static boolean isAboutFiles(Term call) {
    return call.calls(function -> function.module().isLibrary() && function.module().name().equals("file"));
  }

  private Check of(Term term, boolean wanted) {
    Function<Expression, Check> part = inner -> of(term.at(inner), wanted);
    var check = switch (term.node()) {
      case Expression.Unary unary -> of(term.at(unary.operand()), !wanted);
      case Expression.Binary binary -> switch (binary.operator()) {
        // In a lambda, one side may only pick the items that the other side checks.
        case AND, OR -> (binary.operator() == BinaryOperator.AND) == wanted || (ofAll && !term.module().isLibrary())
            ? part.apply(binary.left()).and(part.apply(binary.right()))
            : part.apply(binary.left()).or(part.apply(binary.right()));
        case OR_ELSE -> part.apply(binary.left()).and(part.apply(binary.right()));
        case EQUAL, IN, MATCHES -> comparison(term, binary, wanted);
        case NOT_EQUAL, NOT_IN -> comparison(term, binary, !wanted);
        default -> value(term.at(binary.left())).and(value(term.at(binary.right())));
      };
      case Expression.Conditional choice -> part.apply(choice.then()).or(part.apply(choice.otherwise()));
      case Expression.Member member -> value(term.at(member.target())).named(member.name().text(), wanted);
      case Expression.Index index -> part.apply(index.target());
      case Expression.Call call -> call(term, call, wanted);
      case Expression.RemoteCommand ignored -> new Check(CheckMeaning.UNKNOWN, ofAll ? Gate.CLUSTER : Gate.NODE);
      case Expression.NameUse ignored when depth < DEEPEST ->
        term.definition().map(value -> deeper(ofAll).of(value, wanted)).orElse(NONE);
      case Expression.ListLiteral list -> list.items().stream().map(part).reduce(NONE, Check::and);
      default -> NONE;
    };
    // The library checks health only by passing a gate.
    return !wanted && term.module().isLibrary() && !(term.node() instanceof Expression.Unary)
        ? new Check(check.meaning(), Gate.NONE, check.form())
        : check;
  }

  private Checks deeper(boolean isOfAll) {
    return new Checks(isOfAll, depth + 1);
  }

  /** {@code isEqual} says whether the condition passes if the sides are equal, or match. */
  private Check comparison(Term term, Expression.Binary test, boolean isEqual) {
    boolean isSwapped = test.operator() == BinaryOperator.IN || test.operator() == BinaryOperator.NOT_IN
        || value(term.at(test.left())).equals(NONE);
    var probed = term.at(isSwapped ? test.right() : test.left());
    var expected = term.at(isSwapped ? test.left() : test.right());
    if (expected.truth().isPresent()) {
      return of(probed, isEqual == expected.truth().get());
    }
    var check = value(probed).and(value(expected));
    var text = expected.value().node() instanceof Expression value ? value.constant() : Optional.<String>empty();
    if (text.filter(state -> state.matches("[a-zA-Z]+")).isPresent() && !term.module().isLibrary()) {
      var named = check.named(text.orElseThrow(), isEqual);
      return named.gate() == Gate.NONE ? named : check;
    }
    boolean isZero = expected.value().node() instanceof Expression.IntLiteral number && number.value() == 0;
    if (probed.value().node() instanceof Expression.Member member && member.name().text().equals("code")) {
      if (isEqual == isZero || !(expected.value().node() instanceof Expression.IntLiteral)) {
        return check;
      }
      return isLiveness(probed.value().at(member.target()))
          ? check.showing(CheckMeaning.STOPPED, false)
          : check.atMost(Form.NEGATED);
    }
    boolean isNothing = isZero || text.equals(Optional.of("")) || expected.node() instanceof Expression.NoneLiteral;
    return isEqual && isNothing && listsProcesses(probed) ? check.showing(CheckMeaning.STOPPED, false) : check;
  }

  /** Whether it is the process of a server, or a list or a count of running servers. */
  private boolean listsProcesses(Term term) {
    var value = term.value();
    if (value.node() instanceof Expression.Member member) {
      return isLiveness(value.at(member.target()));
    }
    if (value.calls("size", "trim")) {
      return listsProcesses(value.arguments().getFirst());
    }
    if (value.calls("count", "where")) {
      return deeper(true).of(value.arguments().getLast().lambdaBody(), false).meaning() == CheckMeaning.STOPPED;
    }
    return Vocabulary.PROCESS.names(value.calledName()) && !Vocabulary.WORK.names(value.calledName());
  }

  private static boolean isLiveness(Term term) {
    var value = term.value();
    return value.node() instanceof Expression.RemoteCommand command
        && Invocation.in(new CommandText(command).filled(), word -> word, "").stream()
            .anyMatch(program -> CommandTable.BUILT_IN.is(CommandTable.Trait.LIVENESS, program));
  }

  /** {@code db.count(node -> not healthy(node)) == 0} is as good as its opposite. A field's name says nothing here: {@code down} may be a count. */
  private Check value(Term term) {
    if (term.value().node() instanceof Expression.Member member) {
      return value(term.value().at(member.target()));
    }
    var check = of(term, true);
    return !check.meaning().suggestsUp() && term.calls("count", "where")
        ? deeper(true).of(term.arguments().getLast().lambdaBody(), false)
        : check;
  }

  private Check call(Term term, Expression.Call call, boolean wanted) {
    var function = term.called();
    if (function.isEmpty() && term.at(call.callee()).value().node() instanceof Expression.Lambda) {
      return deeper(ofAll).of(term.at(call.callee()).lambdaBody(), wanted);
    }
    if (function.isPresent()
        && (function.get().marks().has(Mark.Kind.GATE) || term.module().resolution(call).effect() != Effect.PURE)) {
      return probe(term, function.get(), wanted);
    }
    var check = term.arguments().stream().map(argument -> argument.node() instanceof Expression.Lambda lambda
        ? new Checks(true, depth).of(term.at(lambda.body()), wanted)
        : value(argument)).reduce(NONE, Check::and);
    if (term.calls("is_empty")) {
      return wanted && listsProcesses(term.arguments().getFirst())
          ? check.showing(CheckMeaning.STOPPED, false)
          : new Check(check.meaning(), wanted ? check.gate() : Gate.NONE, check.form());
    }
    boolean isNamedState = term.calls(called -> called.signature().result() == Type.Simple.BOOL)
        && !term.calls("all", "any");
    return isNamedState ? check.named(term.calledName(), wanted) : check;
  }

  private Check probe(Term call, CheckedFunction function, boolean wanted) {
    if (isAboutFiles(call)) {
      return NONE;
    }
    var signature = function.signature();
    var marks = function.marks();
    if (marks.has(Mark.Kind.GATE)) {
      // Open ports on all nodes are no substitute for the library's check of the cluster.
      boolean isOfNode = marks.isNodeGate() && (!ofAll || (!call.module().isLibrary() && function.module().isLibrary()
          && function.module().functions().values().stream().anyMatch(other -> other.marks().isClusterGate())));
      var gate = new Check(CheckMeaning.HEALTHY, isOfNode ? Gate.NODE : Gate.CLUSTER);
      boolean isStopped = gate.named(signature.name(), false).meaning() == CheckMeaning.STOPPED;
      return wanted ? gate : gate.showing(isStopped ? CheckMeaning.STOPPED : CheckMeaning.ABSENT, false);
    }
    boolean ofNode = signature.parameters().stream().anyMatch(parameter -> parameter.type() instanceof Type.NodeWith);
    var check = signature.kind().effect() != Effect.PROBE || function.module().marks(Mark.Kind.GATE)
        ? new Check(CheckMeaning.RESPONDS, marks.checksHealth() ? Gate.CLUSTER : Gate.NONE)
        : new Check(CheckMeaning.UNKNOWN, ofNode && !ofAll ? Gate.NODE : Gate.CLUSTER);
    if (wanted && signature.result() != Type.Simple.BOOL) {
      return check;
    }
    var named = check.named(signature.name(), wanted);
    var returned = call.result().map(result -> of(result, wanted)).orElse(NONE);
    if (returned.meaning() == CheckMeaning.STOPPED) {
      // The process that is gone may be a job's. Either way, that is no health check.
      return named.showing(Vocabulary.WORK.names(signature.name()) ? named.meaning() : CheckMeaning.STOPPED, false);
    }
    if (returned.meaning() != CheckMeaning.NONE) {
      // No name makes up for a body that only passes if a command fails.
      named = named.atMost(returned.form());
    }
    return named.meaning() == CheckMeaning.ABSENT && function.module().isLibrary()
        ? new Check(CheckMeaning.ABSENT, Gate.NONE)
        : named;
  }
}
