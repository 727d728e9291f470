package dev.upg.run.execute;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.Frame;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.Change;
import dev.upg.run.history.CompletedChanges;
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Entry.Edited.Choice;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Before a resume with other sources or inputs: finds the completed changes that are different now, and has the operator decide. */
record EditReview(Frame top, Questions questions, Ledger ledger, History history, Map<Place, Request> requests,
    Map<String, String> libraryTitles, CompletedChanges made) {
  EditReview(Frame top, Questions questions) {
    this(top, questions, new Retrace(top));
  }

  private EditReview(Frame top, Questions questions, Retrace retrace) {
    this(top, questions, top.ledger(), top.ledger().history(), retrace.changes(), retrace.libraryTitles(),
        top.ledger().state().completed());
  }

  /** @throws Failure if finished items have run nothing that their loop has now, and the operator hasn't chosen */
  void run() {
    var completed = history.completed().filter(change -> history.isEarlier(change.key()) && !change.key().isOfScope())
        .toList();
    var different = new LinkedHashSet<>(completed.stream()
        .filter(
            change -> change.key().isRemoved() || (requests.containsKey(change.key()) && !isAt(change, change.key())))
        .toList());
    findMoved(different);
    var edits = new LinkedHashMap<Entry.Intent, Request>();
    different.forEach(change -> Optional.ofNullable(requests.get(change.key())).filter(request -> request.isOn(change))
        .ifPresent(request -> edits.put(change, request)));
    var replaced = new HashSet<Entry.Intent>();
    var firstRequests = new HashMap<Place, Request>();
    requests.forEach((key, request) -> Stream.concat(Stream.of(Place.ROOT), key.items().stream())
        .filter(any -> !key.isOfScope()).forEach(item -> firstRequests.putIfAbsent(item, request)));
    var changedSince = history.completed().map(Entry.Intent::key)
        .filter(key -> !key.isOfScope() && !history.isEarlier(key)).map(this::work).collect(Collectors.toSet());
    completed.stream()
        .collect(Collectors.groupingBy(change -> work(change.key()), LinkedHashMap::new, Collectors.toList()))
        .forEach((item, changes) -> {
          var first = firstRequests.get(item);
          if (history.isDone(item) && first != null && different.containsAll(changes) && !changedSince.contains(item)
              && !onlyPrepare(changes.stream()) && changes.stream()
                  .noneMatch(change -> edits.containsKey(change) && edits.get(change).what().equals(change.what()))) {
            changes.forEach(change -> edits.putIfAbsent(change, first));
            replaced.addAll(changes);
          }
        });
    edits.entrySet().removeIf(edit -> earlierChoice(edit.getKey(), edit.getValue()).equals(Optional.of(Choice.SKIP)));
    Function<Entry.Intent, Request> request = change -> Objects.requireNonNull(edits.get(change));
    var commands = edits.keySet().stream()
        .collect(Collectors.groupingBy(change -> change.key().pattern(), LinkedHashMap::new, Collectors.toList()))
        .values().stream().map(changes -> {
          var now = request.apply(changes.getFirst()).what();
          return new EditedCommand(changes, now, Optional.ofNullable(libraryTitles.get(now)),
              changes.stream().anyMatch(replaced::contains));
        }).toList();
    decide(commands, request);
  }

  private boolean isAt(Entry.Intent change, Place key) {
    return Optional.ofNullable(requests.get(key)).filter(request -> request.isLike(change)).isPresent();
  }

  /** Equal requests match wherever they stand. One whose statement was removed is found when the run reaches it. */
  private void findMoved(Set<Entry.Intent> different) {
    var alike = different.stream().collect(Collectors.groupingBy(Request::likeness));
    var moves = new LinkedHashMap<Place, Entry.Intent>();
    for (var key : requests.keySet()) {
      if (history.answer(key).isEmpty() || history.intent(key).filter(own -> isAt(own, key)).isEmpty()) {
        var same = Stream.ofNullable(requests.get(key)).flatMap(Request::likenesses)
            .flatMap(likeness -> alike.getOrDefault(likeness, List.of()).stream())
            .filter(change -> different.contains(change) && isAt(change, key)).findFirst();
        same.ifPresent(different::remove);
        same.filter(change -> !change.key().isRemoved() && !history.isFinished(key))
            .ifPresent(change -> moves.put(key, change));
      }
    }
    ledger.results().move(moves);
    different.removeIf(change -> moves.containsKey(change.key()));
  }

  /** The work on a node, or else the innermost item. */
  private Place work(Place key) {
    var work = ledger.state().work(key);
    return work.equals(Place.ROOT) ? key.branch() : work;
  }

  private Optional<Choice> earlierChoice(Entry.Intent change, Request request) {
    return history.edit(change.key()).filter(edit -> edit.now().equals(request.what()))
        .map(Entry.Edited::choice);
  }

  private void decide(List<EditedCommand> commands, Function<Entry.Intent, Request> request) {
    var ofLibrary = commands.stream().filter(EditedCommand::isOfLibrary).toList();
    if (isCorrection(ofLibrary)) {
      correct(ofLibrary.stream().flatMap(command -> command.changes().stream()).toList(), request);
      choose(commands.stream().filter(command -> !command.isOfLibrary()).toList(), request);
    } else {
      choose(commands, request);
    }
  }

  /**
   * Whether the library's commands differ after the operator has accepted other content of a local file, and can be brought up to date
   * without a question: all that has to run again is safe to repeat.
   */
  private boolean isCorrection(List<EditedCommand> commands) {
    boolean hasOtherFiles = history.all(Entry.Revised.class).reduce((first, last) -> last)
        .filter(revision -> !revision.replacedFiles().isEmpty()).isPresent();
    return hasOtherFiles && ledger.instructions().edited() == Choice.DEFAULT
        && commands.stream().noneMatch(EditedCommand::isReplaced)
        && commands.stream().flatMap(command -> command.changes().stream()).filter(change -> !isFinished(change))
            .flatMap(this::withLater).allMatch(change -> change.intent().onResume().equals("rerun"));
  }

  /** Unfinished nodes get the new content, and finished ones are left alone. */
  private void correct(List<Entry.Intent> changes, Function<Entry.Intent, Request> request) {
    var finished = changes.stream().filter(this::isFinished).toList();
    var nodes = finished.stream().flatMap(change -> change.node().stream()).distinct().toList();
    if (!nodes.isEmpty()) {
      top.reporter().report(now -> new RunEvent.Drifted(now,
          "Finished with the former content, and not restarted: " + Names.of(nodes)));
    }
    settle(finished, request, Choice.DEFAULT);
    settle(changes.stream().filter(change -> !finished.contains(change)).toList(), request, Choice.RERUN);
  }

  /** An upload ahead of a node's turn is finished only with that turn. */
  private boolean isFinished(Entry.Intent change) {
    var work = work(change.key());
    if (!onlyPrepare(history.completed().filter(other -> work(other.key()).equals(work)))) {
      return history.isDone(work);
    }
    return history.completed().anyMatch(other -> other.node().equals(change.node())
        && !other.meaning().onlyPrepares() && history.isDone(work(other.key())));
  }

  private void choose(List<EditedCommand> commands, Function<Entry.Intent, Request> request) {
    var open = commands.stream().filter(command -> needsAnswer(command, request.apply(command.first()))).toList();
    var ofLibrary = open.stream().filter(EditedCommand::isOfLibrary).toList();
    // Until a server is touched, the library stages a corrected release instead of the wrong one.
    boolean restages = onlyPrepare(history.all(Entry.Intent.class));
    var libraryChoice = ofLibrary.isEmpty() || restages
        ? Choice.DEFAULT
        : ask(EditedCommand.libraryQuestion(ofLibrary));
    for (var command : commands) {
      var choice = ledger.instructions().edited();
      if (restages && choice == Choice.DEFAULT && command.isOfLibrary()) {
        choice = Choice.RERUN;
      } else if (open.contains(command)) {
        choice = command.isOfLibrary() ? libraryChoice : ask(command.question());
      }
      if (choice == Choice.DEFAULT && command.isReplaced()) {
        throw Failure.of(command.refusal(top.context().program().title()))
            .resumable(ClusterStatus.Option.RERUN_EDITED);
      }
      settle(command.changes(), request, choice);
    }
  }

  private static boolean onlyPrepare(Stream<Entry.Intent> changes) {
    return changes.allMatch(change -> change.meaning().onlyPrepares());
  }

  private boolean needsAnswer(EditedCommand command, Request request) {
    return ledger.instructions().edited() == Choice.DEFAULT && (command.isReplaced()
        || (ledger.instructions().asksAboutEdits() && earlierChoice(command.first(), request).isEmpty()));
  }

  private Choice ask(String question) {
    return questions.answer(question).map(yes -> yes ? Choice.RERUN : Choice.SKIP).orElse(Choice.DEFAULT);
  }

  private void settle(List<Entry.Intent> changes, Function<Entry.Intent, Request> request, Choice choice) {
    var at = top.context().run().clock().now();
    var entries = new ArrayList<Entry>();
    for (var change : changes) {
      if (!earlierChoice(change, request.apply(change)).equals(Optional.of(choice))) {
        entries.add(new Entry.Edited(at, change.key(), change.node().orElse(""), change.where(), change.what(),
            request.apply(change).what(), choice));
      }
      if (choice == Choice.RERUN) {
        // This comes first: it keeps the values from before the first change, so that change must still have its result.
        if (history.isDone(work(change.key()))) {
          entries.add(new Entry.Dropped(at, work(change.key()), Reason.ROLLED_BACK));
        }
        entries.addAll(ledger.drops(withLater(change).map(Change::again).distinct().toList(), Reason.EDITED));
      }
    }
    ledger.settle(entries);
  }

  /** The change and those after it in the same work; outside of loops, on the same node. A finished node needs its stop again too, so all of its work. */
  private Stream<Change> withLater(Entry.Intent change) {
    var work = work(change.key());
    Predicate<Entry.Intent> follows = later -> work(later.key()).equals(work)
        && (work.isItem() || later.node().equals(change.node())) && !later.key().isOfScope()
        && (history.isDone(work) || (!later.key().isBefore(change.key()) && !later.onResume().equals("skip")));
    return made.all().stream().dropWhile(other -> !history.isDone(work) && !other.intent().key().equals(change.key()))
        .filter(other -> other.intent().key().equals(change.key()) || follows.test(other.intent()));
  }
}
