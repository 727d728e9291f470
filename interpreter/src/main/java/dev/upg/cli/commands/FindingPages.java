package dev.upg.cli.commands;

import dev.upg.language.diagnostic.FindingCode;
import dev.upg.language.library.DeclaredCheck;
import dev.upg.language.library.Library;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code upg explain} prints about findings. It comes from the checks in the library's source. */
final class FindingPages {
  private static final DeclaredCheck MAY_BE_DOWN = new DeclaredCheck("any playbook", FindingCode.MAY_BE_DOWN,
      "Another node of this run may still be down", Optional.empty(), DeclaredCheck.Acceptance.YES);

  private final Library library = Library.standard();

  /** One line for each check. */
  String list() {
    return all().map(check -> check.code() + ": " + check.about() + " (" + check.module() + ").").distinct()
        .collect(Collectors.joining("\n"));
  }

  Stream<String> codes() {
    return all().map(DeclaredCheck::code).distinct();
  }

  private Stream<DeclaredCheck> all() {
    return Stream.concat(DeclaredCheck.all(library).stream(), Stream.of(MAY_BE_DOWN))
        .sorted(Comparator.comparing(DeclaredCheck::code));
  }

  /** The page of a code, or those of the codes that have had this name. */
  Optional<String> about(String name) {
    return FindingCode.named(name).stream().flatMap(code -> page(code).stream())
        .reduce((one, other) -> one + "\n\n" + other);
  }

  private Optional<String> page(String code) {
    var checks = code.equals(MAY_BE_DOWN.code()) ? List.of(MAY_BE_DOWN) : DeclaredCheck.withCode(code, library);
    if (checks.isEmpty()) {
      return Optional.empty();
    }
    var former = FindingCode.former(code);
    var paragraphs = new ArrayList<String>();
    paragraphs.add(code + (former.isEmpty() ? "" : " (formerly " + String.join(", ", former) + ")"));
    checks.stream().map(FindingPages::describe).forEach(paragraphs::add);
    if (checks.stream().anyMatch(check -> check.acceptance() != DeclaredCheck.Acceptance.NO)) {
      paragraphs.add("To accept the risk, add `--accept '" + code + "=REASON'`. The reason goes into the report.");
    }
    return Optional.of(String.join("\n\n", paragraphs));
  }

  private static String describe(DeclaredCheck check) {
    var acceptance = switch (check.acceptance()) {
      case YES -> "It can be accepted.";
      case NO -> "It can't be accepted.";
      case DEPENDS -> "The refusal says whether it can be accepted.";
    };
    return check.module() + ": " + check.about() + "." + check.advice().map(text -> "\n  " + text + ".").orElse("")
        + "\n  " + acceptance;
  }
}
