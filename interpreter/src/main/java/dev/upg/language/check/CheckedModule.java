package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file that was checked: what it declares and what its calls mean. Filled while it is checked, only read after; where bodies
 * are checked later, one thread at a time does so or asks.
 */
public final class CheckedModule {
  private static final ModuleCache<Mark.Kind, Boolean> MARKED = new ModuleCache<>();

  private final String name;
  private SourceUnit unit;
  private Optional<CheckedProgram> standalone = Optional.empty();
  private final boolean isLibrary;
  private final Map<String, CheckedModule> uses = new LinkedHashMap<>();
  private final Map<String, CheckedFunction> functions = new LinkedHashMap<>();
  private final Map<SourceFile, TreeMap<Integer, CheckedFunction>> byPlace = new HashMap<>();
  private final Map<String, Export> exports = new LinkedHashMap<>();
  private final Map<CheckedFunction, Members.Bound> bound = new HashMap<>();
  private final Map<CheckedFunction, Marks> marks = new ConcurrentHashMap<>();
  private final Map<String, Integer> depths = new LinkedHashMap<>();
  private final Map<String, Type> aliases = new LinkedHashMap<>();
  private final Set<String> missing = new HashSet<>();
  private final Map<Expression.Call, Resolution> calls = new IdentityHashMap<>();
  private final Map<Span, Type> nameTypes = new HashMap<>();
  private final Map<Span, Span> variableUses = new HashMap<>();
  private final Map<CheckedFunction, PlaybookImports.Obstacle> obstacles = new HashMap<>();
  private final List<Members> members = new ArrayList<>();
  private final EffectUses effects = new EffectUses();
  private final Set<Span> neverFailed = new HashSet<>();
  private final Map<Expression, Expression> secretParts = new IdentityHashMap<>();
  private final Map<ModuleCache<?, ?>, Map<?, ?>> caches = new ConcurrentHashMap<>();
  private CheckedModule host = this;
  /** Checks the body around a place, unless that is done. Null when all bodies are checked. */
  private Consumer<Span> later;
  private Object lock;
  /** Null unless an editor asked for the check. */
  private Inspection inspection;

  /** @param name of the module; {@code ""} for a playbook, and {@code rolling for etcd} for the binding of an interface */
  CheckedModule(String name, SourceUnit unit, boolean isLibrary) {
    this.isLibrary = isLibrary;
    this.name = name;
    this.unit = unit;
  }

  public String name() {
    return name;
  }

  /** Its name in messages: for a playbook, that of its file. */
  public String shownName() {
    return isPlaybook() ? unit.span().file().name() : name;
  }

  public boolean isLibrary() {
    return isLibrary;
  }

  /** Whether it is the playbook that runs, or one that is imported. */
  public boolean isPlaybook() {
    return unit instanceof SourceUnit.Playbook;
  }

  /** Its tree. An imported playbook's has only the declarations that can be imported. */
  public SourceUnit unit() {
    return unit;
  }

  /** Reduces a checked playbook to what an importing one gets. */
  void keepImportable(SourceUnit.Playbook whole, Optional<CheckedProgram> standalone) {
    this.standalone = standalone;
    obstacles.putAll(PlaybookImports.obstacles(this));
    var importable = whole.declarations().stream().filter(declaration -> !PlaybookImports.isParameter(declaration)
        && function(declaration.name().text()).flatMap(this::obstacle).isEmpty()).toList();
    unit = new SourceUnit.Playbook(whole.span(), whole.title(), whole.uses(), List.of(), importable, List.of(),
        whole.doc());
  }

  /** For an imported playbook: a whole copy, because lint needs its inventory and its statements. */
  public Optional<CheckedProgram> standalone() {
    return standalone;
  }

  /** In an imported playbook: why a function can't be imported. */
  Optional<PlaybookImports.Obstacle> obstacle(CheckedFunction function) {
    return Optional.ofNullable(obstacles.get(function));
  }

  /** In a playbook: for each use of a variable, its name in the declaration. */
  Map<Span, Span> variableUses() {
    return variableUses;
  }

  /** The modules it uses, by the name they have in it. */
  public Map<String, CheckedModule> uses() {
    return uses;
  }

  /** The module that stands before a dot. Reports it if it isn't imported. */
  Optional<CheckedModule> used(Name prefix, Diagnostics diagnostics) {
    if (!uses.containsKey(prefix.text()) && !missing.contains(prefix.text())) {
      diagnostics.add(Diagnostic.error(Code.UNKNOWN_MODULE, "Module `" + prefix.text() + "` is not imported",
          prefix.span(), Spelling.label(prefix.text(), uses.keySet(), "no `use` for this module"))
          .help("Add `use " + prefix.text() + "` at the top of the file."));
    }
    return Optional.ofNullable(uses.get(prefix.text()));
  }

  /** The names of each {@code use} that failed: it was reported where it stands, and isn't again wherever its name is used. */
  Set<String> missing() {
    return missing;
  }

  /** Functions, scopes and records, in the order declared. */
  public Map<String, CheckedFunction> functions() {
    return functions;
  }

  /** Adds a function, or returns the one that has its name already. */
  Optional<CheckedFunction> declare(CheckedFunction function) {
    var first = functions.putIfAbsent(function.signature().name(), function);
    if (first == null) {
      var span = function.declaration().span();
      byPlace.computeIfAbsent(span.file(), file -> new TreeMap<>()).put(span.start(), function);
    }
    return Optional.ofNullable(first);
  }

  /** The function whose declaration contains a place. */
  Optional<CheckedFunction> functionAt(Span place) {
    return Optional.ofNullable(byPlace.get(place.file())).map(ofFile -> ofFile.floorEntry(place.start()))
        .map(Map.Entry::getValue).filter(function -> place.end() <= function.declaration().span().end());
  }

  /**
   * A function under a name of this module that doesn't declare it.
   *
   * @param declaration the re-export; for a function of an implemented interface, its own
   */
  public record Export(CheckedFunction function, Declaration declaration) {}

  /** Its re-exports, then the functions that it gets from interfaces. */
  public Map<String, Export> exports() {
    return exports;
  }

  /** What documentation shows: its declarations, then the functions that it gets from interfaces, without their members. */
  public Stream<Declaration> offered() {
    return Stream.concat(unit.declarations().stream(), exports.values().stream()
        .filter(export -> !(export.declaration instanceof Declaration.Export) && !export.function.isMember())
        .map(Export::declaration))
        .filter(declaration -> !declaration.name().text().startsWith("_"));
  }

  /** In the binding of an interface: what the implementing file supplies for each member. */
  Map<CheckedFunction, Members.Bound> bound() {
    return bound;
  }

  /**
   * The function that stands for a member of an interface.
   *
   * @param sources for each of its parameters, the position of the member's; -1 where its default applies
   */
  public record Supplied(CheckedFunction member, CheckedFunction function, List<Integer> sources) {}

  /** Empty unless this is the binding of an interface, and the implementing file supplies this member. */
  public Optional<Supplied> supplied(String name) {
    return Optional.ofNullable(bound.isEmpty() ? null : functions.get(name)).flatMap(member -> Optional
        .ofNullable(bound.get(member)).map(own -> new Supplied(member, own.function(), own.sources())));
  }

  /** For the binding of an interface, the file that implements it; otherwise this module. */
  public CheckedModule host() {
    return host;
  }

  void implementedBy(CheckedModule file) {
    host = file;
  }

  /** How it implements each of its interfaces. */
  List<Members> members() {
    return members;
  }

  /** The bindings of the interfaces that it implements. */
  public List<CheckedModule> implemented() {
    return uses.values().stream().filter(used -> !used.unit.members().isEmpty()).toList();
  }

  /** Whether a re-export or an implemented interface calls this function of the file. */
  public boolean passesOn(CheckedFunction function) {
    return exports.values().stream().anyMatch(export -> export.function.equals(function)) || implemented().stream()
        .anyMatch(binding -> binding.bound.values().stream().anyMatch(member -> member.function().equals(function)));
  }

  /** A user's function also has the marks of the members that it stands for. The library marks its own. */
  Marks marks(CheckedFunction function) {
    return marks.computeIfAbsent(function, any -> implemented().stream().filter(binding -> !isLibrary)
        .flatMap(binding -> binding.bound.entrySet().stream())
        .filter(member -> member.getValue().function().equals(function))
        .map(member -> member.getKey().marks()).reduce(Marks.parse(function),
            (own, more) -> new Marks(Stream.concat(own.all().stream(), more.all().stream()).distinct().toList(),
                own.mistakes())));
  }

  /** Each member of an interface that this file supplies, with the function that stands for it. */
  public Stream<Map.Entry<CheckedFunction, CheckedFunction>> suppliedMembers() {
    return implemented().stream().flatMap(binding -> binding.bound.entrySet().stream())
        .map(member -> Map.entry(member.getKey(), member.getValue().function()));
  }

  /** This module, and those that it uses, directly or not. */
  public List<CheckedModule> reachableModules() {
    var modules = new ArrayList<>(List.of(this));
    for (int i = 0; i < modules.size(); i++) {
      modules.get(i).uses.values().stream().distinct().filter(used -> !modules.contains(used)).toList()
          .forEach(modules::add);
    }
    return modules;
  }

  public Stream<CheckedFunction> reachableFunctions() {
    return reachableModules().stream().flatMap(CheckedModule::usableFunctions);
  }

  /** Its functions, without those of an imported playbook that can't be imported. */
  public Stream<CheckedFunction> usableFunctions() {
    return functions.values().stream().filter(function -> host.obstacle(function).isEmpty());
  }

  /** Whether one of its functions has this mark. */
  public boolean marks(Mark.Kind kind) {
    return MARKED.get(this, kind, () -> functions.values().stream().anyMatch(function -> function.marks().has(kind)));
  }

  /** The {@link Depth} of each function that has been checked. */
  Map<String, Integer> depths() {
    return depths;
  }

  /** The types that {@code type} declarations name. */
  Map<String, Type> aliases() {
    return aliases;
  }

  public Optional<CheckedFunction> function(String wanted) {
    return Optional.ofNullable(functions.get(wanted))
        .or(() -> Optional.ofNullable(exports.get(wanted)).map(Export::function));
  }

  /** The names to propose to other files. */
  Set<String> visibleNames() {
    return offered().filter(declaration -> Docs.isListed(declaration.doc()))
        .map(declaration -> declaration.name().text())
        .filter(one -> function(one).isPresent()).collect(Collectors.toCollection(TreeSet::new));
  }

  /** What a call of this file calls. */
  public Resolution resolution(Expression.Call call) {
    return resolved(call).orElseThrow(() -> new IllegalStateException("unresolved call at " + call.span()));
  }

  /** The function that a call in this file calls; empty for a lambda and for a call that has an error. */
  public Optional<CheckedFunction> called(Expression.Call call) {
    return resolved(call).flatMap(Resolution::function);
  }

  /** The effect of a call itself. Any other expression, and a call that has an error, has none. */
  Effect effect(Expression expression) {
    return expression instanceof Expression.Call call
        ? resolved(call).map(Resolution::effect).orElse(Effect.PURE)
        : Effect.PURE;
  }

  void recordInto(Inspection target) {
    inspection = target;
  }

  void typed(Expression expression, Type type, Type expected, Context context) {
    if (inspection != null) {
      inspection.add(expression, type, expected, context);
    }
  }

  private Optional<Resolution> resolved(Expression.Call call) {
    if (later == null) {
      return Optional.ofNullable(calls.get(call));
    }
    // A run asks at every call, and finding the body takes longer than the answer.
    synchronized (lock) {
      var known = calls.get(call);
      if (known != null) {
        return Optional.of(known);
      }
      later.accept(call.span());
      return Optional.ofNullable(calls.get(call));
    }
  }

  /** Answers a question about a place, once the body around it is checked. */
  private <T> T checked(Span place, Supplier<T> answer) {
    if (later == null) {
      return answer.get();
    }
    synchronized (lock) {
      later.accept(place);
      return answer.get();
    }
  }

  /** @param lock what all modules share that know of each other: a body of one may ask for a body of another */
  void later(Consumer<Span> bodies, Object lock) {
    this.later = bodies;
    this.lock = lock;
  }

  void resolve(Expression.Call call, Resolution resolution) {
    calls.put(call, resolution.function().map(function -> function.module().bound.get(function))
        .map(member -> member.of(resolution)).orElse(resolution));
  }

  /** The type of each variable, by its name in the declaration. */
  Map<Span, Type> nameTypes() {
    return nameTypes;
  }

  /** The type of a variable of this file, by the place of its declaration. */
  public Optional<Type> typeOf(Span name) {
    return Optional.ofNullable(checked(name, () -> nameTypes.get(name)));
  }

  /** The declarations of the variables that hold the result of a command without {@code accept}. */
  Set<Span> neverFailed() {
    return neverFailed;
  }

  Map<ModuleCache<?, ?>, Map<?, ?>> caches() {
    return caches;
  }

  EffectUses effects() {
    return effects;
  }

  /** The first thing in a function of this file that has such an effect. */
  Optional<EffectUses.Use> firstUse(CheckedFunction function, Effect effect) {
    var span = function.declaration().span();
    return checked(span, () -> effects.first(span, effect));
  }

  /** Notes the part that makes a text a secret. */
  void secretPart(Expression text, Expression part) {
    secretParts.put(text, part);
  }

  /** The innermost part that makes a text a secret; the expression itself when it isn't put together. */
  Expression secretPart(Expression text) {
    var part = text;
    while (secretParts.containsKey(part)) {
      part = secretParts.get(part);
    }
    return part;
  }

  Map<Expression.Call, Resolution> resolutions() {
    return calls;
  }

  /** In an interface: whether the file that implements it declares this member, and takes this parameter of it. */
  public boolean declares(String member, Optional<String> parameter) {
    var declared = functions().get(member);
    var own = declared == null ? null : bound().get(declared);
    return own != null && parameter.map(CallChecker.parameterNames(declared.signature())::indexOf)
        .map(own.sources()::contains).orElse(true);
  }

  @Override
  public String toString() {
    return name;
  }
}
