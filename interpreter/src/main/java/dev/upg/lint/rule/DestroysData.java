package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.FileChange;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Trace;
import dev.upg.lint.flow.Wording;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Data is deleted, nobody is asked first, and nothing restores it. */
final class DestroysData {
  private DestroysData() {}

  static void listen(Listeners on) {
    on.file(at -> check(at.trace(), at));
    on.each(Declaration.Function.class, (function, at) -> {
      if (at.program().isEmpty() && !at.module().isLibrary() && at.module().function(function.name().text())
          .filter(one -> one.marks().has(Mark.Kind.DESTROYS)).isEmpty()) {
        check(at.trace(at.term(function)), at);
      }
    });
  }

  private static void check(Trace trace, Place at) {
    var commands = at.commands();
    for (var event : trace.events().stream().filter(one -> one.term().isChange()).toList()) {
      var term = event.term();
      boolean isHere = term.module() == at.module();
      var site = isHere ? term.node().span() : event.site();
      if (followsUncheckedCopy(event, trace, at)) {
        at.report("This deletes data even if its copy has failed", site, "the copy's failure is ignored",
            "Let a failed copy stop the run: join the commands with `&&`, and remove `|| true` or `accept`.");
        continue;
      }
      deletion(term, commands)
          // Lint of its own file reports what a command deletes whatever the arguments are, and a marked call stands for its commands.
          .filter(any -> isHere || deletion(Term.of(term.node(), term.module()), commands).isEmpty())
          .filter(any -> trace.before(event)
              .noneMatch(call -> call.site().equals(event.site()) && call.term().marks().has(Mark.Kind.DESTROYS)))
          .filter(any -> !isConfirmed(event, trace) && !isRestored(event, trace, commands))
          .ifPresent(label -> at.report(
              "This deletes data" + (loop(event).isPresent() ? " on one node after another" : ""), site, label,
              "Keep the data, or move it aside. If it must go, ask first: `confirm \"Delete …?\"`."));
    }
  }

  private static boolean followsUncheckedCopy(Trace.Event event, Trace trace, Place at) {
    var commands = at.commands();
    var deleted = commands.files(event.term()).stream()
        .filter(file -> file.kind() == FileChange.Kind.DELETES_TREE || file.kind() == FileChange.Kind.DELETES_FILE)
        .map(file -> file.source().replace("/*", "")).toList();
    boolean isData = deletion(event.term(), commands).isPresent();
    return (isData || !deleted.isEmpty()) && Stream.concat(Stream.of(event), trace.before(event))
        .filter(copy -> (isData && commands.has(Trait.BACKS_UP, copy.term())) || commands.files(copy.term()).stream()
            .anyMatch(
                file -> file.kind() == FileChange.Kind.COPIES && deleted.contains(file.source().replace("/*", ""))))
        .anyMatch(copy -> ignoresFailure(copy, trace, at));
  }

  private static boolean ignoresFailure(Trace.Event copy, Trace trace, Place at) {
    if (!(copy.term().node() instanceof Expression.RemoteCommand command)) {
      return false;
    }
    var script = at.functions().text(command).unwrapped();
    boolean stops = script.stream().anyMatch(ShellCommand::setsErrexit);
    return (command.accept().isPresent()
        && trace.after(copy).limit(1).anyMatch(next -> next.term().node() instanceof Statement.Evaluate))
        || IntStream.range(0, script.size() - 1).filter(
            i -> script.get(i).program().matches("cp|rsync|scp|tar|.*(dump|backup).*") && !script.get(i).condition())
            .anyMatch(i -> script.get(i).after() == ShellCommand.Joint.OR
                ? script.get(i + 1).runs("true", ":", "echo") && script.stream().noneMatch(one -> one.runs("exit"))
                : script.get(i).after() == ShellCommand.Joint.SEQUENCE && !stops);
  }

  /** Says what a change deletes. A path with an empty value is a matter for {@code rm-maybe-empty}. */
  private static Optional<String> deletion(Term term, Commands commands) {
    if (!(term.node() instanceof Expression.RemoteCommand command)
        || command.command().parts().stream().noneMatch(part -> term.at(part).text().isEmpty())) {
      var path = commands.files(term).stream().filter(file -> file.deletesData(commands.table())).findFirst();
      if (path.isPresent()) {
        return Optional
            .of("`" + path.get().deleted().replaceAll("<([\\w.]*)>", "\\${$1}") + "` looks like a server's data");
      }
    }
    return Optional.of("can't be undone")
        .filter(any -> term.marks().has(Mark.Kind.DESTROYS) || commands.of(term).stream()
            .anyMatch(one -> commands.is(Trait.DESTROYS, one) && !commands.is(Trait.AUXILIARY, one)));
  }

  /** The loop whose nodes it runs on. */
  private static Optional<Term> loop(Trace.Event event) {
    return event.inside(Foreach.class).stream()
        .filter(loop -> event.node().filter(node -> node.isItemOf((Foreach) loop.node())).isPresent()
            && event.nodes().filter(nodes -> nodes.isSingle() || nodes.areDown()).isEmpty())
        .findFirst();
  }

  private static boolean isInSameRound(Trace.Event event, Trace.Event other) {
    return loop(event)
        .map(loop -> other.around().stream().anyMatch(outer -> outer.node().span().equals(loop.node().span())))
        .orElse(true);
  }

  /** One question for all nodes must name the deletion. */
  private static boolean isConfirmed(Trace.Event event, Trace trace) {
    return trace.before(event).anyMatch(earlier -> earlier.term().node() instanceof Statement.Confirm confirm
        && (isInSameRound(event, earlier)
            || Vocabulary.DELETION.names(Wording.known(earlier.term().at(confirm.message()).text()))));
  }

  private static boolean isRestored(Trace.Event event, Trace trace, Commands commands) {
    return Stream.concat(Stream.of(event), trace.after(event)).filter(later -> isInSameRound(event, later))
        .map(Trace.Event::term)
        .anyMatch(later -> commands.has(Trait.RESTORES, later) || copiesDataIn(later, commands));
  }

  /** The copy that has deleted the data doesn't bring it back. */
  private static boolean copiesDataIn(Term change, Commands commands) {
    var files = commands.files(change);
    var table = commands.table();
    var mirrored = files.stream().filter(file -> file.kind() == FileChange.Kind.MIRRORS && file.deletesData(table))
        .map(FileChange::source).toList();
    return files.stream().anyMatch(file -> file.kind() != FileChange.Kind.EDITS && !mirrored.contains(file.source())
        && FileChange.isData(file.target(), table));
  }
}
