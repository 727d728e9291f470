package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.parse.Parser;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Binds the members of an interface to the declarations of the file that implements it. The interface's code is checked against the members' own
 * signatures, and each call is then resolved to the file's function, so nothing after the checker sees a member.
 *
 * @param template the interface as it was checked alone
 * @param binding its copy for this file
 * @param host the file
 */
record Members(SourceUnit.Use use, CheckedModule template, CheckedModule binding, CheckedModule host,
    Diagnostics diagnostics) {
  private static final Pattern TYPE_NAME = Pattern.compile("(?<![.\\w])\\p{Lu}\\w*");

  /** @param sources for each parameter of the function, the position of the member's parameter; -1 where its default applies */
  record Bound(CheckedFunction function, List<Integer> sources) {
    Resolution of(Resolution call) {
      List<Optional<Expression>> arguments = sources.stream()
          .map(at -> at < 0 ? Optional.<Expression>empty() : call.arguments().get(at)).toList();
      return new Resolution(Optional.of(function), arguments, function.signature().kind().effect());
    }
  }

  /** Reports an interface after {@code use}, and anything else after {@code implements}. */
  static boolean isImportedRight(SourceUnit.Use use, SourceUnit from, CheckedModule found, Diagnostics diagnostics) {
    boolean isInterface = !found.unit().members().isEmpty();
    var name = "`" + found.name() + "`";
    if (isInterface != use.bindings().isPresent()) {
      diagnostics.add(Diagnostic
          .error(Code.BAD_MEMBER, name + (isInterface ? " is an interface" : " is not an interface"), use.name().span(),
              isInterface ? "its functions need your members" : "has no `required` or `optional` member")
          .help(isInterface
              ? "Write `implements` instead of `use`, or use a module that implements it."
              : "Write `use` instead of `implements`."));
      return false;
    }
    if (isInterface && !from.members().isEmpty()) {
      diagnostics.add(Diagnostic
          .error(Code.BAD_MEMBER, "An interface can't implement another", use.name().span(), "not allowed here")
          .related(from.members().getFirst().name().span(), "this member makes the file an interface"));
      return false;
    }
    return true;
  }

  /** A new tree of an interface's files. Each binding has its own, because later passes keep their results by node. */
  static SourceUnit.Module reread(CheckedModule template) {
    var files = Stream.concat(Stream.of(template.unit()), template.unit().declarations().stream())
        .map(node -> node.span().file()).distinct();
    return SourceUnit.Module.joined(files
        .map(file -> template.isLibrary()
            ? Parser.outline(file, new Diagnostics())
            : Parser.parse(file, new Diagnostics()))
        .map(unit -> (SourceUnit.Module) unit.orElseThrow()).toList());
  }

  /** @param types the file's records and aliases */
  void bindTypes(Function<String, Optional<Type>> types) {
    checkNames();
    for (var member : template.unit().members()) {
      var name = member.name().text();
      var wanted = template.aliases().get(name);
      if (wanted != null) {
        var found = types.apply(target(name));
        if (found.isEmpty()) {
          missing(name, "the type",
              member.isOpaque()
                  ? "type " + target(name) + " = …` or `record " + target(name) + " { … }"
                  : "type " + target(name) + " = " + wanted);
        } else if (!member.isOpaque() && !Types.accepts(wanted, found.get())) {
          diagnostics.add(
              misfit(name, TypeErrors.expected(wanted, found.get())).related(member.name().span(), "required here"));
        }
        binding.aliases().put(name,
            found.filter(type -> member.isOpaque() || Types.accepts(wanted, type)).orElse(Type.Simple.UNKNOWN));
      }
    }
  }

  private void checkNames() {
    var known = template.unit().members().stream().map(member -> member.name().text()).toList();
    var seen = new HashMap<String, Name>();
    for (var one : use.bindings().orElseThrow()) {
      var name = one.member();
      DeclarationChecker.isFirst(name, seen, diagnostics);
      if (!known.contains(name.text())) {
        diagnostics.add(Diagnostic
            .error(Code.BAD_MEMBER, "`" + template.name() + "` has no member `" + name.text() + "`", name.span(),
                Spelling.label(name.text(), known, "unknown member"))
            .note("Its members: " + String.join(", ", known) + "."));
      }
    }
  }

  void bindFunctions() {
    for (var one : template.unit().members()) {
      var name = one.name().text();
      var member = binding.functions().get(name);
      if (member == null) {
        continue;
      }
      var found = host.function(target(name));
      if (found.flatMap(own -> whyOnlyNamesake(member, own)).isPresent()) {
        continue;
      }
      if (found.isPresent()) {
        var sources = sources(member.signature(), found.get().signature());
        binding.bound().put(member, new Bound(found.get(), sources));
        mismatch(member.signature(), found.get().signature())
            .ifPresent(why -> diagnostics.add(misfit(name, why)
                .help("Declare it as `" + header(member) + "`. It may leave out parameters that it doesn't need.")));
      } else if (one.isRequired() || named(name).isPresent()) {
        missing(name, "the " + member.signature().kind().word(), header(member) + " { … }");
      }
    }
  }

  /** Why a function with the name of an {@code @added} member is taken to be older than that member, and stays the file's own. */
  Optional<String> whyOnlyNamesake(CheckedFunction member, CheckedFunction own) {
    var name = member.signature().name();
    if (host.isLibrary() || !isAddedAndUnnamed(member)) {
      return Optional.empty();
    }
    boolean isBound = use.bindings().orElseThrow().stream().anyMatch(other -> other.target().text().equals(name));
    boolean isUsed = isBound || Children.any(host.unit(), node -> refersTo(node, name)
        && !own.declaration().span().contains(node.span()));
    return isUsed ? Optional.of("this file uses it itself") : mismatch(member.signature(), own.signature());
  }

  /** Whether it is an {@code @added} member that the block of {@code implements} doesn't mention. */
  boolean isAddedAndUnnamed(CheckedFunction member) {
    return member.marks().has(Mark.Kind.ADDED) && named(member.signature().name()).isEmpty();
  }

  /** It goes by names, because calls are resolved only once the members are bound. */
  private boolean refersTo(Node node, String function) {
    return switch (node) {
      case Declaration.Export export -> export.module().isEmpty() && export.target().text().equals(function);
      case Expression.Call call when call.callee() instanceof Expression.Member method ->
        method.name().text().equals(function) && !host.uses().containsKey(method.target().span().text());
      case Expression.Call call -> call.callee().span().text().equals(function);
      default -> false;
    };
  }

  /** Offers the interface's public functions as the file's own, unless it declares their names or binds a private record. */
  void exportProvided() {
    if (template.unit().members().stream().map(member -> binding.aliases().get(member.name().text()))
        .anyMatch(type -> type instanceof Type.RecordOf record && record.name().startsWith("_"))) {
      return;
    }
    binding.functions().forEach((name, function) -> {
      if (!function.isPrivate() && function.signature().kind() != Signature.Kind.RECORD
          && host.function(name).isEmpty()) {
        host.exports().put(name, new CheckedModule.Export(function, function.declaration()));
      }
    });
  }

  /** A parameter takes the member's parameter of its name. Otherwise, unless it has a default, it takes the only other one of its type. */
  private static List<Integer> sources(Signature member, Signature own) {
    var offered = CallChecker.parameterNames(member);
    var taken = CallChecker.parameterNames(own);
    var sources = new ArrayList<Integer>();
    for (var parameter : own.parameters()) {
      var fitting = IntStream.range(0, offered.size())
          .filter(at -> !taken.contains(offered.get(at)) && !sources.contains(at)
              && Types.accepts(parameter.type(), member.parameters().get(at).type()))
          .boxed().toList();
      int named = namesake(parameter, member);
      sources.add(named >= 0 || parameter.optional() || fitting.size() != 1 ? named : fitting.getFirst());
    }
    return sources;
  }

  /** The position of the member's parameter of this name, or -1. One with a default may be newer than the file, so its type must fit too. */
  private static int namesake(Signature.Parameter own, Signature member) {
    int at = CallChecker.parameterNames(member).indexOf(own.name());
    if (at < 0) {
      return -1;
    }
    var offered = member.parameters().get(at);
    return offered.optional() && !Types.accepts(own.type(), offered.type()) ? -1 : at;
  }

  Optional<String> mismatch(Signature member, Signature own) {
    var sources = sources(member, own);
    if (own.kind() == Signature.Kind.RECORD
        || (own.kind() == Signature.Kind.SCOPE) != (member.kind() == Signature.Kind.SCOPE)
        || own.kind().effect().compareTo(member.kind().effect()) > 0) {
      return Optional.of("expected `" + member.kind().word() + "`, found `" + own.kind().word() + "`");
    }
    if (member.parameters().stream()
        .anyMatch(offered -> Types.holds(offered.type(), type -> type == Type.Simple.UNKNOWN))) {
      return Optional.empty();
    }
    for (int i = 0; i < sources.size(); i++) {
      var parameter = own.parameters().get(i);
      var offered = Optional.of(sources.get(i)).filter(at -> at >= 0).map(member.parameters()::get);
      if (offered.isEmpty() && !parameter.optional()) {
        return Optional.of("`" + template.name() + "` passes no `" + parameter.name() + "`");
      }
      if (offered.isPresent() && !Types.accepts(parameter.type(), offered.get().type())) {
        return Optional.of("`" + parameter.name() + "` must take " + TypeErrors.a(offered.get().type()));
      }
    }
    if (Types.accepts(member.result(), own.result())) {
      return Optional.empty();
    }
    return Optional.of(
        member.result() == Type.Simple.NOTHING
            ? "must return nothing"
            : "must return " + TypeErrors.a(member.result()));
  }

  private void missing(String member, String kind, String declaration) {
    var own = host.unit().declarations().stream().map(one -> one.name().text())
        .filter(one -> !one.equals(target(member))).toList();
    diagnostics.add(Diagnostic
        .error(Code.BAD_MEMBER, "`" + template.name() + "` needs " + kind + " `" + target(member) + "`",
            named(member).orElse(use.name()).span(),
            Spelling.nearest(target(member), own).map(near -> "is `" + near + "` misspelled?")
                .orElse("not declared in this file"))
        .help("Add `" + declaration + "`."));
  }

  /** The member's signature with the file's names. */
  String header(CheckedFunction member) {
    var parameters = member.parameters().stream()
        .map(parameter -> parameter.name().text() + ": " + parameter.type().span().text()).toList();
    var result = member.declaration() instanceof Declaration.Function function
        ? function.result().map(type -> " -> " + type.span().text()).orElse("")
        : "";
    return member.signature().kind().word() + " " + target(member.signature().name())
        + TYPE_NAME.matcher("(" + String.join(", ", parameters) + ")" + result)
            .replaceAll(type -> Matcher.quoteReplacement(target(type.group())));
  }

  Optional<Name> named(String member) {
    return use.bindings().orElseThrow().stream().filter(one -> one.member().text().equals(member))
        .map(SourceUnit.Binding::target).findFirst();
  }

  private String target(String member) {
    return named(member).map(Name::text).orElse(member);
  }

  private Diagnostic misfit(String member, String label) {
    var declared = host.unit().declarations().stream().map(Declaration::name)
        .filter(name -> name.text().equals(target(member))).findFirst().orElse(use.name());
    return Diagnostic.error(Code.BAD_MEMBER, "`" + target(member) + "` doesn't fit `" + template.name() + "`",
        declared.span(), label);
  }
}
