package dev.upg.run.eval;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Effect;
import dev.upg.language.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parts of a condition that look at the cluster, or ask about the elements of a list, and what they came to when last asked.
 *
 * @param frame evaluate the condition in this one
 */
public record Watch(List<Part> parts, Watched watched, Frame frame) {
  private static final int LONGEST = 200;

  /** @param looks false for one that is shown only where it names elements */
  record Part(Expression expression, boolean looks) {}

  public static Watch of(Expression condition, Frame frame) {
    var parts = new ArrayList<Part>();
    collect(condition, frame.module(), parts);
    var watched = new Watched(condition);
    parts.forEach(part -> watched.keep(part.expression));
    return new Watch(parts, watched, frame.watching(watched));
  }

  /** By how it is written in the playbook. */
  public Map<String, String> shown() {
    var shown = new LinkedHashMap<String, String>();
    for (var part : parts) {
      var elements = watched.reason(part.expression);
      if (part.looks || !elements.isEmpty()) {
        shown.put(Lines.oneLine(part.expression.span().text()),
            frame.reporter().hideSecrets(shown(watched.value(part.expression), elements,
                watched.isNeeded(part.expression))));
      }
    }
    return shown;
  }

  /** The elements that keep the condition from holding. */
  public Set<String> named() {
    return parts.stream().flatMap(part -> Elements.names(watched.reason(part.expression)).stream())
        .collect(Collectors.toSet());
  }

  /** Whether the condition fails on account of elements that it names, and this node isn't among them. */
  public boolean isAboutOthers(String node) {
    boolean areNamed = false;
    for (var part : parts) {
      var elements = watched.reason(part.expression);
      boolean isAsWanted = watched.value(part.expression).equals(Value.bool(watched.isNeeded(part.expression)));
      if (elements.isEmpty()
          ? part.looks && !isAsWanted
          : elements.endsWith(" more") || Elements.names(elements).contains(node)) {
        return false;
      }
      areNamed |= !elements.isEmpty();
    }
    return areNamed;
  }

  /** A value, and the elements that keep it from being what the condition needs. */
  private String shown(Value value, String elements, boolean wanted) {
    return switch (value) {
      case Value.Bool truth when !elements.isEmpty() -> truth.show() + " for " + elements;
      case Value.Int count when !elements.isEmpty() -> count.show() + (wanted ? ", not " : ": ") + elements;
      case Value.Items(var items) when items.size() > Elements.NAMED ->
        shorten("[" + Elements.named(items.stream().limit(Elements.NAMED).map(Value::show).toList(), items.size())
            + "]");
      default -> shorten(value.show());
    };
  }

  /** The values that say more than true or false, without their source. */
  public String findings() {
    return shown().values().stream().filter(value -> !value.equals("true") && !value.equals("false"))
        .collect(Collectors.joining(", "));
  }

  public Diagnostic facts(Diagnostic diagnostic) {
    return diagnostic.withNotes(shown().entrySet().stream()
        .map(value -> new Note(Note.VALUE, "`" + value.getKey() + "` is " + value.getValue())).toList());
  }

  private String shorten(String text) {
    return frame.reporter().excerpt(text, LONGEST);
  }

  private static void collect(Expression expression, CheckedModule module, List<Part> parts) {
    switch (expression) {
      case Expression.Call call when module.resolution(call).effect() != Effect.PURE
          || module.resolution(call).function().isEmpty() ->
        parts.add(new Part(call, true));
      case Expression.Call call when asksElements(call, module) -> {
        boolean looks = LookingParts.looks(call.arguments().getFirst().value(), module);
        if (!looks) {
          // Its elements may have no names: then the list tells more.
          collect(((Expression.Member) call.callee()).target(), module, parts);
        }
        parts.add(new Part(call, looks));
      }
      case Expression.Call call -> {
        if (call.callee() instanceof Expression.Member member && !(module.uses().containsKey(member.target().span()
            .text()))) {
          collect(member.target(), module, parts);
        }
        call.arguments().forEach(argument -> collect(argument.value(), module, parts));
      }
      case Expression.Member member -> {
        int before = parts.size();
        collect(member.target(), module, parts);
        if (parts.size() > before) {
          parts.subList(before, parts.size()).clear();
          parts.add(new Part(member, true));
        }
      }
      case Expression.Unary unary -> collect(unary.operand(), module, parts);
      case Expression.Binary binary ->
        List.of(binary.left(), binary.right()).forEach(side -> collect(side, module, parts));
      case Expression.Conditional choice ->
        List.of(choice.condition(), choice.then(), choice.otherwise()).forEach(one -> collect(one, module, parts));
      case Expression.Index index -> collect(index.target(), module, parts);
      case Expression.RemoteCommand command -> parts.add(new Part(command, true));
      // The body of a lambda is evaluated many times; its list is shown instead.
      case Expression ignored -> {
      }
    }
  }

  /** {@code kv.all(other -> healthy(other))} and the like. */
  private static boolean asksElements(Expression.Call call, CheckedModule module) {
    return call.callee() instanceof Expression.Member && call.arguments().size() == 1
        && call.arguments().getFirst().value() instanceof Expression.Lambda
        && module.resolution(call).function().filter(function -> Elements.areAskedBy(function.qualifiedName()))
            .isPresent();
  }
}
