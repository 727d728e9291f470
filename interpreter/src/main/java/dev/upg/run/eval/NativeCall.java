package dev.upg.run.eval;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.OnResume;
import dev.upg.language.value.Value;
import dev.upg.run.bind.InventoryGroups;
import dev.upg.run.bind.ParameterLines;
import dev.upg.run.effect.CommandEffect;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.NativeEffect;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.effect.RemoteRequest;
import dev.upg.run.event.HostState;
import dev.upg.run.event.ObtainedSecrets;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.state.AcceptOffers;
import dev.upg.run.state.Downtime;
import dev.upg.run.state.Notes;
import dev.upg.run.state.Position;
import dev.upg.transport.host.Endpoint;
import dev.upg.transport.host.HostAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A call of a native function: its arguments, typed as declared, and what it may ask of the run. */
public final class NativeCall {
  private final List<Value> arguments;
  private final Frame frame;
  private final Span at;
  private final OnResume onResume;

  NativeCall(List<Value> arguments, Frame frame, Span at, OnResume onResume) {
    this.arguments = List.copyOf(arguments);
    this.frame = frame;
    this.at = at;
    this.onResume = onResume;
  }

  /** Calls a pure function that takes no functions, and so asks nothing of a run. Empty if a run would fail here. */
  public static Optional<Value> withoutRun(NativeFunction function, List<Value> arguments) {
    try {
      return Optional.of(function.call(new NativeCall(arguments, null, null, OnResume.ASK)));
    } catch (NativeFailure e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new IllegalStateException("a pure function doesn't wait", e);
    }
  }

  public Value argument(int index) {
    return arguments.get(index);
  }

  public String text(int index) {
    return ((Value.Str) arguments.get(index)).value();
  }

  /** The text of an argument that may be a secret. */
  public String revealed(int index) {
    return Evaluator.revealed(arguments.get(index));
  }

  /** A result of type {@code string_or_secret}: a secret if an argument contains one. */
  public Value derived(String text) {
    return arguments.stream().flatMap(Value::parts).anyMatch(Value.Secret.class::isInstance)
        ? new Value.Secret(text)
        : Value.text(text);
  }

  /** A new secret, which is masked from now on. */
  public Value obtained(String text) throws NativeFailure {
    if (!ObtainedSecrets.canMask(text)) {
      throw new NativeFailure("This part of the secret has fewer than four characters, so it can't be masked",
          "For a field that is no secret, use `.reveal(field)`.");
    }
    // Without a run, nothing is reported.
    return frame == null ? new Value.Secret(text) : frame.reporter().obtained().add(text);
  }

  /** Whether an argument contains a secret that the run has obtained from a response. */
  public boolean hasObtained(int index) {
    return frame != null && frame.reporter().obtained().isIn(arguments.get(index));
  }

  public long integer(int index) {
    return ((Value.Int) arguments.get(index)).value();
  }

  public Duration duration(int index) {
    return ((Value.Time) arguments.get(index)).value();
  }

  public List<Value> list(int index) {
    return ((Value.Items) arguments.get(index)).values();
  }

  public Value.NodeRef node(int index) {
    return (Value.NodeRef) arguments.get(index);
  }

  public Value.Function function(int index) {
    return (Value.Function) arguments.get(index);
  }

  /** A field of an argument that is a record. */
  public Value field(int index, String name) {
    return ((Value.Fields) arguments.get(index)).values().get(name);
  }

  /** The argument, empty for {@code none}. */
  public Optional<Value> optional(int index) {
    return arguments.get(index) instanceof Value.None ? Optional.empty() : Optional.of(arguments.get(index));
  }

  /** The start of a text for a message: one line, with secrets masked. */
  public String excerpt(String text, int longest) {
    return frame.reporter().excerpt(text, longest);
  }

  /**
   * Calls a pure function. Its error may quote a part of an argument, in which a secret isn't recognized, so the error that is thrown is
   * the one for the masked arguments.
   */
  public Value compute(NativeFunction function, List<Value> given) throws NativeFailure, InterruptedException {
    try {
      return function.call(new NativeCall(given, frame, at, onResume));
    } catch (NativeFailure e) {
      var masked = given.stream().map(frame.reporter()::hideSecrets).toList();
      if (masked.equals(given) || given.stream().anyMatch(Value.Function.class::isInstance)) {
        throw e;
      }
      function.call(new NativeCall(masked, frame, at, onResume));
      throw new NativeFailure("The value has an unexpected format; it isn't shown because it contains a secret");
    }
  }

  /** Reports a node's version, also to whoever resumes the run. */
  public void versionSeen(Value.NodeRef node, Optional<String> before, Optional<String> after) {
    frame.context().interpreter().versionSeen(node, before, after, frame);
  }

  public void showHosts(List<HostState> hosts) {
    frame.reporter().report(now -> new RunEvent.Hosts(now, hosts));
  }

  public void finding(String code, Optional<String> node, String text, String advice) {
    frame.reporter().report(now -> new RunEvent.Finding(now, code, node, text, advice));
  }

  /** The reason for which the operator accepts findings with this code. It lasts for the whole run. */
  public Optional<String> acceptance(String code) {
    return Findings.acceptance(code, frame);
  }

  /** Precedes a refusal whose message has this line. */
  public void offerToAccept(String advice, List<String> codes, boolean isEnough) {
    frame.ledger().notes().offers().add(new AcceptOffers.Offer(advice, codes, isEnough));
  }

  /** Records an accepted finding, once. */
  public void accept(String code, Optional<String> node, String text, String reason) {
    Findings.accept(code, node, text, reason, frame);
  }

  public void note(String key, String value) {
    frame.context().interpreter().note(frame.reporter().hideSecrets(key), value);
  }

  /** How the operator would type another playbook for this database: ready-made if this one or its rollback is, or else a file beside this one. */
  public String playbook(String job) throws NativeFailure {
    if (frame == null) {
      throw new NativeFailure("Only a run knows its playbook");
    }
    var unit = frame.program().bound().program().unit();
    var typed = unit.span().file().name();
    var readyMade = Stream.concat(Stream.of(typed), Docs.rollback(unit.doc()).stream())
        .filter(LibrarySource::isReadyMade).findFirst();
    return readyMade.map(name -> Path.of(name).resolveSibling(job))
        .orElseGet(() -> Path.of(typed).resolveSibling(job + ".upg")).toString();
  }

  /** See {@link ParameterLines#advice}. */
  public String adviceToSet(String purpose, List<String> parameters) {
    return ParameterLines.advice(frame.program().bound(), purpose, parameters);
  }

  /** See {@link Program#routes}. */
  public Map<String, String> routes() {
    return frame.program().routes();
  }

  /** A text argument with its secrets masked. */
  public String maskedText(int index) {
    return frame.reporter().hideSecrets(text(index));
  }

  /** Records the moment unless the run has one about its subject. Its texts must be masked. */
  public Value recordOnce(Moment.Once moment) {
    frame.context().interpreter().recordOnce(moment);
    return Value.NOTHING;
  }

  /** Whether {@code --limit}, if there is one, has the node. */
  public boolean isSelected(Value.NodeRef node) {
    return frame.program().bound().isInLimit(node);
  }

  public InventoryGroups inventoryGroups() {
    return frame.program().bound().inventory();
  }

  public HostAddress address(Value.NodeRef node) {
    return frame.program().bound().address(node);
  }

  /** Where SSH would connect to. It doesn't connect. */
  public Endpoint endpoint(HostAddress address) throws InterruptedException {
    return frame.context().run().hosts().connector().endpoint(address);
  }

  /** In the {@code leave} of a scope: whether its block ran to its end. */
  public boolean blockHasCompleted() {
    return frame.section().followsSuccess();
  }

  /** Whether the run, in any of its processes, has sent a change. */
  public boolean hasChanged() {
    return frame.ledger().state().hasSent(Place.ROOT);
  }

  /** In an interface: whether its module declares this member, and takes this parameter of it. */
  public boolean declares(String member, Optional<String> parameter) {
    return frame.module().declares(member, parameter);
  }

  public boolean hasOperator(String question) {
    return frame.context().interpreter().hasOperator(question);
  }

  public boolean isConfirmed(String question) {
    return frame.context().interpreter().isConfirmed(question);
  }

  /** The run's name, or {@code RUN} without a journal. It is noted, so that retracing the journal gets it too. */
  public String runName() {
    var name = frame.ledger().recording().runName();
    return noted("run").map(Notes.Note::value)
        .orElseGet(() -> first("run", name.isEmpty() ? "RUN" : name));
  }

  /** Whether {@code upg rollback} has started this run. */
  public boolean undoesRun() {
    return frame.program().bound().undone().isPresent();
  }

  /** Whether a later run of the same rollback returns the node. */
  public boolean isPostponed(Value.NodeRef node) {
    return frame.program().bound().undone().filter(run -> run.postponed().contains(node.name())).isPresent();
  }

  public boolean wasLeftDown(Value.NodeRef node) {
    return frame.program().bound().undone().filter(run -> run.down().contains(node.name())).isPresent();
  }

  public Value discardAnswers() {
    frame.discardAnswers();
    return Value.NOTHING;
  }

  public Instant now() {
    return frame.clock().now();
  }

  public boolean isGivenUp(Value.NodeRef node) {
    return frame.ledger().isGivenUp(node.name());
  }

  public Doubts doubts() {
    return frame.program().doubts();
  }

  public boolean isUnfinished(Value.NodeRef node) {
    return frame.ledger().isUnfinished(node.name());
  }

  public String first(String key, String value) {
    return frame.context().interpreter().first(key, value);
  }

  public Optional<Notes.Note> noted(String key) {
    return frame.ledger().notes().get(frame.reporter().hideSecrets(key))
        .or(() -> frame.context().interpreter().unrecordedFirst(key).map(value -> new Notes.Note(value, false)));
  }

  /** The note's value in the latest other run that had the node as this one has it. */
  public Optional<String> notedEarlier(Value.NodeRef node, String key) {
    var stored = frame.reporter().hideSecrets(key);
    return frame.program().earlier().apply(node.name()).filter(note -> note.key().equals(stored))
        .map(Discovery.Earlier::value).findFirst();
  }

  public Downtime downtime() {
    return frame.ledger().notes().downtime();
  }

  public boolean isNotedBeforeRetry(String key) {
    return frame.ledger().notes().isBeforeRetry(frame.reporter().hideSecrets(key));
  }

  /** Reads from a node. The journal keeps the value of the whole function, not this answer, unless that is a secret. */
  public Value look(NativeEffect effect) throws NativeFailure {
    return frame.context().effects().look(effect.madeOf(arguments), effect.isSecret() ? frame : frame.unrecorded(), at);
  }

  /** Changes a node; if that is interrupted, the function's {@code on resume} says what happens. */
  public Value change(NativeEffect effect) throws NativeFailure {
    return frame.context().effects().change(effect.readIf(() -> !OutputUse.isDiscarded(at, frame.module().unit())),
        frame, at, onResume);
  }

  /**
   * Runs a command as {@code remote} does.
   *
   * @param uploaded the SHA-256 of its upload
   */
  public Value change(RemoteRequest request, String uploaded) {
    return change(new CommandEffect(request, uploaded, () -> true));
  }

  public Value change(CommandEffect effect) {
    var context = frame.context();
    return context.interpreter().traced(() -> context.effects().change(effect, frame, at, onResume)).value();
  }

  /** The run depends on a file of this machine, which must not change unnoticed. */
  public void reads(Path file, String sha256) throws NativeFailure {
    if (!frame.ledger().results().read(file.toString(), sha256)) {
      throw new NativeFailure("`" + file + "` has changed during the run",
          "Restore it and run `upg resume`, or run `upg resume --accept-changes` to use the new file.");
    }
  }

  /** Runs a command as {@code probe} does; for a function that returns its result. */
  public Value look(RemoteRequest request) {
    return look(new CommandEffect(request));
  }

  public Value look(CommandEffect effect) {
    return frame.context().effects().look(effect, frame, at);
  }

  /** Returns a probe's stdout, which is neither reported nor journaled. */
  public String readPrivately(RemoteRequest request) throws NativeFailure {
    var result = frame.context().effects().look(CommandEffect.withPrivateOutput(request), frame.unrecorded(), at);
    if (((Value.Fields) result).values().get("stdout") instanceof Value.Str(var output)) {
      return output;
    }
    throw new NativeFailure("The output of a command on " + request.node().name() + " is incomplete");
  }

  /** For what only a plan shows. */
  public PlanFacts plan() {
    return frame.context().interpreter();
  }

  /** See {@link Interpreter#showDiff}. */
  public Value showDiff(Supplier<List<String>> lines) {
    frame.context().interpreter().showDiff(lines);
    return Value.NOTHING;
  }

  /** See {@link Interpreter#refuse}. */
  public void refuse(Value.NodeRef node, String reason) {
    frame.context().interpreter().refuse(node.name(), Failure.of(Code.NOT_MET, reason, at, "refused"));
  }

  /** Empty if the run must not write files on this machine. */
  public Optional<Path> localDirectory() {
    return frame.context().run().hosts().connector().localDirectory();
  }

  public Position position() {
    return frame.position();
  }

  public String masked(String text) {
    return frame.reporter().hideSecrets(text);
  }

  /** The node that the loop takes after the current one. Empty for the last, outside of loops, and in a plan. */
  public Optional<String> nextNode() {
    return frame.node().flatMap(current -> frame.ledger().state().nextNode(frame.place()));
  }
}
