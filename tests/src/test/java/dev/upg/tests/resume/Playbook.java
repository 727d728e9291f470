package dev.upg.tests.resume;

import java.util.List;
import java.util.stream.Stream;

/** A generated playbook. {@link Printer} makes its text. */
record Playbook(List<Statement> statements) {
  Stream<Statement> all() {
    return statements.stream().flatMap(Statement::all);
  }

  boolean has(Statement.Option option) {
    return all().anyMatch(statement -> statement.has(option));
  }

  boolean has(Statement.Kind kind) {
    return all().anyMatch(statement -> statement.kind() == kind);
  }
}
