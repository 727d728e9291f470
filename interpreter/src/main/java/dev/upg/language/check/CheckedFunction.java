package dev.upg.language.check;

import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Parameter;
import dev.upg.language.type.Signature;
import java.util.List;
import java.util.stream.Stream;

/**
 * A function, scope or record that can be called.
 *
 * @param declaration a Function, a Scope or a RecordDeclaration
 * @param qualifiedName {@code pegasus.primaries}; the bare name for what the playbook declares itself
 */
public record CheckedFunction(Signature signature, Declaration declaration, CheckedModule module,
    String qualifiedName) {
  CheckedFunction(Signature signature, Declaration declaration, CheckedModule module) {
    this(signature, declaration, module,
        signature.module().isEmpty() ? signature.name() : signature.module() + "." + signature.name());
  }

  /** The parameters as written, with their defaults. */
  public List<Parameter> parameters() {
    return parametersOf(declaration);
  }

  public Marks marks() {
    return module.marks(this);
  }

  /** Whether a name in its marks stands for that function: one of its file, or of a module that the file uses. */
  public boolean refersTo(String name, CheckedFunction other) {
    return Stream.concat(Stream.of(module, module.host()), module.uses().values().stream())
        .flatMap(visible -> visible.function(name).stream())
        .anyMatch(named -> named.equals(other) || named.isSuppliedBy(other));
  }

  private boolean isSuppliedBy(CheckedFunction other) {
    var supplied = module.bound().get(this);
    return supplied != null && supplied.function().equals(other);
  }

  /** There is one of each: to compare what is in it would read the bodies of a library's functions. */
  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return signature.name().hashCode();
  }

  public static List<Parameter> parametersOf(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Function function -> function.parameters();
      case Declaration.Scope scope -> scope.parameters();
      case Declaration.RecordDeclaration record -> record.fields();
      default -> List.of();
    };
  }

  /** Whether it stands for what a file that implements its module supplies. */
  public boolean isMember() {
    return module.unit().members().stream().anyMatch(member -> member.name().text().equals(signature.name()));
  }

  /** Whether it is an optional scope that nobody has supplied, and whose default does nothing. A run doesn't show it. */
  public boolean isAbsentScope() {
    return declaration instanceof Declaration.Scope scope && isMember() && scope.before().isEmpty()
        && scope.enter().statements().isEmpty() && scope.leave().statements().isEmpty();
  }

  /** Whether only its own file knows it: its name begins with {@code _}. */
  public boolean isPrivate() {
    return signature.name().startsWith("_");
  }
}
