package dev.upg.cli.commands;

import dev.upg.cli.files.SourceFiles;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Suggestion;
import dev.upg.language.check.BuiltInModules;
import dev.upg.language.check.FunctionSignature;
import dev.upg.language.check.ModuleSignature;
import dev.upg.language.compile.Compilation;
import dev.upg.language.compile.Compiler;
import dev.upg.language.compile.ProjectFile;
import dev.upg.language.compile.SharedModules;
import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.library.Library;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.SourceUnit;
import dev.upg.transport.host.ShellQuote;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upg doc}. */
@Command(name = "doc", customSynopsis = {"upg doc [MODULE[.FUNCTION]]",
    "       upg doc FILE.upg [FUNCTION]"}, description = {
        "Show the documentation of a library module or your own."}, footer = {
            "", "Examples:", "  upg doc                       list the modules",
            "  upg doc pegasus               one module",
            "  upg doc pegasus.meta_level    one function, scope or record",
            "  upg doc foreach               a language statement",
            "  upg doc lib/store.upg         your own module",
            "  upg doc @ops/lb.upg drained   one function of a fetched module"})
public final class DocCommand extends Subcommand {
  /** A path, which may end in {@code .FUNCTION} like a module's name. */
  private static final Pattern FILE = Pattern.compile("(?U)(.+\\.upg)(?:\\.(\\w+))?|(.*/.*)");

  private final Supplier<List<ModuleSignature>> library;

  @Parameters(index = "0", arity = "0..1", paramLabel = "MODULE", description = "A library module or a .upg file (default: list the library's modules).")
  private Optional<String> subject;

  @Parameters(index = "1", arity = "0..1", paramLabel = "FUNCTION", description = "Show only this function, scope or type.")
  private Optional<String> function = Optional.empty();

  DocCommand() {
    this(() -> Library.standard().signatures());
  }

  public DocCommand(Supplier<List<ModuleSignature>> library) {
    this.library = library;
  }

  @Override
  int execute() {
    var file = subject.map(FILE::matcher).filter(Matcher::matches);
    if (file.isPresent()) {
      return own(Objects.requireNonNullElse(file.get().group(1), subject.get()),
          function.or(() -> Optional.ofNullable(file.get().group(2))));
    }
    var modules = library.get();
    var listed = modules.stream().filter(module -> module.listed().findAny().isPresent()).toList();
    if (subject.isEmpty()) {
      list(listed);
      return Exit.FINE;
    }
    var wanted = subject.get();
    var whole = find(modules, wanted);
    if (whole.isPresent()) {
      return show(whole.get(), wanted, function);
    }
    var section = Reference.about(wanted);
    if (section.isPresent()) {
      out().println(section.get());
      return Exit.FINE;
    }
    int dot = wanted.lastIndexOf('.');
    var moduleName = dot < 0 ? wanted : wanted.substring(0, dot);
    var module = find(modules, moduleName);
    if (module.isEmpty()) {
      return environment.refuse("Unknown module `" + moduleName + "`"
          + Suggestion.of(moduleName, listed.stream().map(ModuleSignature::name).toList())
          + (SourceFiles.exists(environment.resolve(Path.of(moduleName + ".upg")))
              ? "\nFor your own module, run `upg doc " + ShellQuote.word(moduleName + ".upg") + "`."
              : "\nRun `upg doc` to list the modules."));
    }
    return member(module.get(), moduleName, wanted.substring(dot + 1));
  }

  /** A file wins over a shared module of the same name, as in {@code use}. */
  private int own(String typed, Optional<String> name) {
    var diagnostics = new Diagnostics();
    var path = Path.of(typed);
    if (SharedModules.isName(typed) && !SourceFiles.exists(environment.resolve(path))) {
      try {
        path = new SharedModules(environment.resolve(path.getFileName())).locate(path, input -> {});
      } catch (ProjectFile.Invalid e) {
        return refuse(List.of(e.diagnostic()));
      }
      path = environment.directory().toAbsolutePath().relativize(path);
    }
    var file = environment.resolve(path);
    var compilation = SourceFiles.read(path, environment.directory(), diagnostics)
        .map(source -> new Compiler(Library.standard()).compile(source, file));
    if (compilation.flatMap(Compilation::parsed).filter(SourceUnit.Playbook.class::isInstance).isPresent()) {
      return environment.refuse("`" + typed + "` is a playbook, and only modules have documentation\n"
          + "Its parameters and their comments are at the top of the file.");
    }
    return compilation.flatMap(Compilation::module).map(module -> show(Library.describe(module), typed, name))
        .orElseGet(() -> refuse(compilation.map(Compilation::diagnostics).orElseGet(diagnostics::sorted)));
  }

  private int refuse(List<Diagnostic> found) {
    found.stream().filter(one -> one.severity() != Severity.WARNING).map(new Renderer(false)::render)
        .forEach(environment.err()::println);
    return Exit.REFUSED;
  }

  /** @param typed the module's name in the library, or the path of its file */
  private int show(ModuleSignature module, String typed, Optional<String> name) {
    if (name.isPresent()) {
      return member(module, typed, name.get());
    }
    module(module);
    return Exit.FINE;
  }

  private int member(ModuleSignature module, String typed, String name) {
    var found = module.members().filter(member -> member.name().equals(name)).toList();
    if (found.isEmpty()) {
      return environment.refuse("`" + name + "` is not defined in module `" + module.name() + "`"
          + Suggestion.of(name, module.listed().map(FunctionSignature::name).distinct().toList()) + "\nRun `upg doc "
          + ShellQuote.word(typed) + "` to list its contents.");
    }
    for (var member : found) {
      out().println(member.text());
      printDoc(member.doc());
      out().println();
      if (Docs.isInternal(member.doc())) {
        out().println("This is internal: don't use it in new playbooks.");
      }
    }
    boolean isInterface = module.members().anyMatch(member -> member.text().matches("(?s)(required|optional) .*"));
    var use = typed.equals(module.name()) ? typed : "\"" + typed + "\" as " + module.name();
    out().println("In module " + module.name() + (BuiltInModules.ALL.contains(typed)
        ? ", which is available without `use`."
        : ": add `" + (isInterface ? "implements " : "use ") + use + "` at the top of the "
            + (isInterface ? "file." : "playbook.")));
    return Exit.FINE;
  }

  private void list(List<ModuleSignature> modules) {
    int width = modules.stream().mapToInt(module -> module.name().length()).max().orElse(0);
    modules.forEach(
        module -> out().println((Cells.pad(module.name(), width + 2) + firstSentence(module.doc())).stripTrailing()));
  }

  private void module(ModuleSignature module) {
    out().println("module " + module.name());
    printDoc(module.doc());
    module.listed().forEach(member -> {
      out().println();
      out().println(member.text());
      if (!member.doc().isBlank()) {
        out().println("    " + firstSentence(member.doc()));
      }
    });
  }

  private PrintWriter out() {
    return environment.out();
  }

  private static Optional<ModuleSignature> find(List<ModuleSignature> modules, String name) {
    return modules.stream().filter(module -> module.name().equals(name)).findFirst();
  }

  private void printDoc(String doc) {
    if (!doc.isBlank()) {
      out().println();
      doc.strip().lines().map(line -> line.isBlank() ? "" : "    " + line).forEach(out()::println);
    }
  }

  /** Up to the first full stop that ends a sentence; a doc comment's first paragraph when there is none. */
  private static String firstSentence(String doc) {
    var paragraph = doc.strip().split("\n\\s*\n", 2)[0].replaceAll("\\s+", " ");
    int end = paragraph.indexOf(". ");
    return end < 0 ? paragraph : paragraph.substring(0, end + 1);
  }
}
