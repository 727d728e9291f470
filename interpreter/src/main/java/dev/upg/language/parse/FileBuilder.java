package dev.upg.language.parse;

import dev.upg.grammar.UpgParser;
import dev.upg.grammar.UpgParser.*;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import org.antlr.v4.runtime.ParserRuleContext;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A whole file: what may stand in it, and in which order. */
final class FileBuilder extends Family {
  private final DocComments docs;
  private final ExpressionBuilder expressions;
  private final StatementBuilder statementBuilder;
  private final DeclarationBuilder declarationBuilder;
  private final List<SourceUnit.Use> uses = new ArrayList<>();
  private final List<Declaration> declarations = new ArrayList<>();
  private final List<Declaration.Group> groups = new ArrayList<>();
  private final List<Statement> statements = new ArrayList<>();
  private final List<Statement.Env> environments = new ArrayList<>();
  private final List<SourceUnit.Member> members = new ArrayList<>();
  private ItemContext header;
  private InventoryItemContext inventory;
  /** The first item that a `use` can't follow any more. */
  private ItemContext afterUses;
  private StatementItemContext firstStatement;

  FileBuilder(Spans spans, Problems problems, DocComments docs, boolean isOutline) {
    super(spans, problems);
    this.docs = docs;
    this.expressions = new ExpressionBuilder(spans, problems);
    this.statementBuilder = new StatementBuilder(expressions);
    this.declarationBuilder = new DeclarationBuilder(expressions, docs, isOutline);
  }

  /** @return empty when the file has no header; that is reported then */
  Optional<SourceUnit> build(FileContext file) {
    var items = file.item().stream().filter(item -> item.exception == null).toList();
    header = items.stream().filter(FileBuilder::isHeader).findFirst().orElse(null);
    if (header == null) {
      noHeader(file, items);
      return Optional.empty();
    }
    if (header instanceof ModuleItemContext) {
      docs.inherit(span(header));
    }
    // A top-level `env` also applies to the functions declared above it, so it is built first.
    for (var item : items) {
      if (item instanceof StatementItemContext line && isEnv(line)) {
        environments.add((Statement.Env) statementBuilder.build(line.statement()));
      }
    }
    statements.addAll(environments);
    for (var item : items) {
      add(item);
    }
    var whole = new Span(spans.file(), 0, spans.file().text().length());
    var doc = docs.top(span(header));
    return Optional.of(header instanceof PlaybookItemContext playbook
        ? new SourceUnit.Playbook(whole, Optional.of(expressions.template(playbook.title)), uses, groups, declarations,
            statements, doc)
        : new SourceUnit.Module(whole, name(((ModuleItemContext) header).name), uses, environments, declarations,
            members, doc));
  }

  private static boolean isHeader(ItemContext item) {
    return item instanceof PlaybookItemContext || item instanceof ModuleItemContext;
  }

  private void add(ItemContext item) {
    boolean endsUses = switch (item) {
      case PlaybookItemContext playbook -> addHeader(playbook);
      case ModuleItemContext module -> addHeader(module);
      case UseItemContext use -> addUse(use, use.path, use.name, use.alias, Optional.empty());
      case ImplementsItemContext use ->
        addUse(use, use.path, use.name, use.alias, Optional.of(bindings(use.bindings())));
      case InventoryItemContext block -> addInventory(block);
      case DeclarationItemContext declaration -> addDeclaration(declaration);
      case StatementItemContext env when isEnv(env) -> addEnv(env);
      case StatementItemContext statement -> addStatement(statement);
      default -> throw unknown(item);
    };
    if (endsUses && afterUses == null) {
      afterUses = item;
    }
  }

  private boolean addHeader(ItemContext item) {
    if (item != header) {
      report(misplaced("A file can have only one `playbook` or `module` line", item, "repeated here")
          .related(first(header), "first appears here")
          .help("Remove one of them. Each module needs its own file."));
    } else if (afterUses != null || !uses.isEmpty()) {
      report(misplaced("`" + first(item).text() + "` must come first in the file", item, "move this up")
          .help("Move it to the top of the file."));
    }
    return false;
  }

  private List<SourceUnit.Binding> bindings(BindingsContext block) {
    return block == null
        ? List.of()
        : block.binding().stream().filter(binding -> binding.exception == null)
            .map(binding -> new SourceUnit.Binding(name(binding.member), name(binding.target))).toList();
  }

  private boolean addUse(ItemContext use, TemplateContext path, IdentifierContext name, IdentifierContext as,
      Optional<List<SourceUnit.Binding>> bindings) {
    var word = first(use).text();
    if (afterUses != null) {
      report(misplaced("`" + word + "` must be at the top of the file", use, "move this up")
          .related(first(afterUses), "`" + word + "` must come before this")
          .help("Move it directly below the `playbook` or `module` line."));
    }
    var alias = Optional.ofNullable(as).map(this::name);
    if (path == null) {
      uses.add(new SourceUnit.Use(span(use), Optional.empty(), name(name), alias, bindings));
      return false;
    }
    var template = expressions.template(path);
    if (template.constant().isEmpty()) {
      report(misplaced("A module path must be a plain string", template.span(), "`${…}` is not allowed here")
          .help("Write a literal path, such as `\"./lib/minos.upg\"`."));
    } else if (alias.isEmpty() && !template.constant().get().matches(".*(/|\\.upg$).*")) {
      report(missing("Library modules are imported without quotes", template.span(), "quotes make this a file path")
          .help("Write `" + word + " " + template.constant().get() + "`, or `" + word
              + " \"./file.upg\" as name` for a file."));
    } else if (alias.isEmpty()) {
      report(missing("An imported file needs a name", spans.after(path.stop), "expected `as` and a name")
          .help("Write `" + word + " " + template.span().text() + " as name`."));
    } else {
      uses.add(new SourceUnit.Use(span(use), template.constant(), alias.get(), alias, bindings));
    }
    return false;
  }

  private boolean addInventory(InventoryItemContext block) {
    if (header instanceof ModuleItemContext) {
      report(misplaced("A module can't have an inventory", block, "this belongs in a playbook")
          .related(first(header), "this file is a module")
          .help("Pass nodes to the module's functions as arguments instead."));
    } else if (inventory != null) {
      report(misplaced("A playbook can have only one `inventory` block", block, "repeated here")
          .related(first(inventory), "first appears here").help("Put all groups into one block."));
    } else {
      beforeStatements(block, "`inventory`", "Move it above the first statement.");
      inventory = block;
    }
    block.inventoryBody().group().stream().filter(group -> group.exception == null).map(declarationBuilder::group)
        .map(group -> block.APART() == null ? group : group.apart()).forEach(groups::add);
    return true;
  }

  /** @return false for one that couldn't be read: it may have been meant as anything, so no order is wrong for it */
  private boolean addDeclaration(DeclarationItemContext item) {
    if (item.declaration().exception != null) {
      return false;
    }
    var declaration = declarationBuilder.build(item.declaration());
    declarations.add(declaration);
    int word = item.start.getType();
    if (word == UpgParser.REQUIRED || word == UpgParser.OPTIONAL) {
      addMember(item, declaration);
    } else if (declaration instanceof Declaration.Export && !(header instanceof ModuleItemContext)) {
      report(misplaced("Only a module can re-export", item, "nothing can import a playbook")
          .help("Call the function by its own name."));
    } else if (word == UpgParser.PARAM) {
      if (header instanceof ModuleItemContext) {
        report(misplaced("A module can't have a `param`", item, "this belongs in a playbook")
            .related(first(header), "this file is a module")
            .help("Make `" + declaration.name().text()
                + "` a parameter of the functions that need it, or a field of a record that playbooks take with `param … from`."));
      } else {
        beforeStatements(item, "`param`", "Move it above the first statement.");
      }
    }
    return true;
  }

  private void addMember(DeclarationItemContext item, Declaration declaration) {
    if (!(header instanceof ModuleItemContext) || declaration instanceof Declaration.Export) {
      report(misplaced("`" + first(item).text() + "` is not allowed here", item,
          "only for the members of a module that is an interface").help("Remove it."));
    }
    members.add(new SourceUnit.Member(declaration.name(), item.start.getType() == UpgParser.REQUIRED,
        item.declaration() instanceof RequiredDeclarationContext required && required.TYPE() != null
            && required.bound == null));
  }

  private static boolean isEnv(StatementItemContext item) {
    return item.statement() instanceof EnvStatementContext env && env.exception == null;
  }

  private boolean addEnv(StatementItemContext item) {
    var first = environments.getFirst().span();
    var help = "A top-level `env` applies to the whole file. To limit it to some commands, put it in a block with them, such as a `step`.";
    if (first.start() != span(item).start()) {
      report(misplaced("A file can have only one top-level `env`", item, "duplicate")
          .related(first, "first appears here").help(help));
    } else {
      beforeStatements(item, "A top-level `env`", help);
    }
    return true;
  }

  private void beforeStatements(ItemContext item, String what, String help) {
    if (firstStatement != null) {
      report(misplaced(what + " must come before the statements", item, "move this up")
          .related(first(firstStatement), "first statement").help(help));
    }
  }

  /** @return false, too, for a line that does nothing: something else was meant */
  private boolean addStatement(StatementItemContext item) {
    if (item.statement().exception != null) {
      return false;
    }
    if (header instanceof ModuleItemContext) {
      report(misplaced("A module can't have top-level statements", item, "only allowed in a playbook or a function")
          .related(first(header), "this file is a module")
          .help("Move it into a function or a playbook."));
    }
    var statement = statementBuilder.build(item.statement());
    statements.add(statement);
    boolean acts = StatementBuilder.acts(statement);
    if (acts && firstStatement == null) {
      firstStatement = item;
    }
    return acts;
  }

  private void noHeader(FileContext file, List<ItemContext> items) {
    if (items.size() < file.item().size() || !items.isEmpty() && items.getFirst() instanceof StatementItemContext first
        && first.statement().exception != null) {
      return; // The header may be what couldn't be read; that is reported.
    }
    var at = file.item().isEmpty() ? new Span(spans.file(), 0, 0) : first(file.item(0));
    report(missing("Missing `playbook` or `module` line", at, "expected `playbook` or `module` first")
        .help("Start the file with `playbook \"title\"`, or with `module name` if it only contains declarations."));
  }

  private Diagnostic misplaced(String title, ItemContext item, String label) {
    return misplaced(title, first(item), label);
  }

  private Span first(ParserRuleContext context) {
    return spans.of(context.start);
  }
}
