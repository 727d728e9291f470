package dev.upg.run.history;

import dev.upg.language.diagnostic.Names;
import dev.upg.language.library.LibrarySource;
import dev.upg.run.event.JsonEvents;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Where even a successful run falls short of its playbook: nodes given up, findings accepted, commands edited since, and its own remarks. */
public final class Caveats {
  private final Map<String, List<String>> rows = new LinkedHashMap<>();
  /** What the screen shows in place of a text that quotes the library. */
  private final Map<String, String> brief = new HashMap<>();
  private final List<RunEvent.Accepted> accepted = new ArrayList<>();
  private final List<RunEvent.Edited> editedInLibrary = new ArrayList<>();

  public static Caveats of(RunRecord run) {
    var caveats = new Caveats();
    run.givenUp().forEach(
        node -> caveats.on(new RunEvent.GivenUp(node.at(), node.node(), node.by(), node.reason(), node.notRestored())));
    run.accepted().forEach(caveats::on);
    edits(run.edited()).forEach(caveats::on);
    run.remarks().forEach(caveats::on);
    return caveats;
  }

  public static RunEvent.Accepted accepted(Moment.Accepted finding) {
    return new RunEvent.Accepted(finding.at(), finding.code(), finding.node(), finding.text(), finding.reason());
  }

  /** One event for each statement. */
  public static List<RunEvent.Edited> edits(List<Entry.Edited> all) {
    return all.stream()
        .collect(Collectors.groupingBy(edit -> edit.key().pattern(), LinkedHashMap::new, Collectors.toList())).values()
        .stream().map(edits -> {
          var first = edits.getFirst();
          return new RunEvent.Edited(first.at(), edits.stream().map(Entry.Edited::node).distinct().toList(),
              first.where(), first.was(), first.now());
        }).toList();
  }

  /** Ignores other events. */
  public void on(RunEvent event) {
    if (event instanceof RunEvent.GivenUp e) {
      add("given up", e.node() + ", by " + e.by() + ": " + e.reason());
      // A setting that needs several such nodes is listed with each of them.
      e.notRestored().stream().filter(scope -> !rows.getOrDefault("not restored", List.of()).contains(scope))
          .forEach(scope -> add("not restored", scope));
    } else if (event instanceof RunEvent.Accepted e) {
      add("accepted", e.line());
      accepted.add(e);
    } else if (event instanceof RunEvent.Remarked e) {
      add(e.title(), e.text());
    } else if (event instanceof RunEvent.Edited e) {
      add("not repeated", e.line());
      if (LibrarySource.contains(e.where())) {
        editedInLibrary.add(e);
      }
    }
  }

  private void add(String title, String text) {
    rows.computeIfAbsent(title, any -> new ArrayList<>()).add(text);
  }

  /** Equal findings of several nodes take one line. */
  private void mergeAccepted() {
    accepted.stream().filter(finding -> finding.node().isPresent())
        .collect(Collectors.groupingBy(finding -> List.of(finding.code(), finding.text(), finding.reason()))).values()
        .forEach(same -> {
          var first = same.getFirst();
          var nodes = Names.of(same.stream().flatMap(finding -> finding.node().stream()).toList());
          var merged = new RunEvent.Accepted(first.at(), first.code(), Optional.of(nodes), first.text(),
              first.reason());
          same.forEach(finding -> brief.put(finding.line(), merged.line()));
        });
  }

  /** Passes each title with its texts. */
  public void forEach(BiConsumer<String, List<String>> action) {
    rows.forEach(action);
  }

  /** The screen has one line for all of the library's commands. */
  private void mergeEdits() {
    var nodes = editedInLibrary.stream().flatMap(edit -> edit.nodes().stream()).distinct().toList();
    editedInLibrary.forEach(edit -> brief.put(edit.line(),
        "what completed on " + String.join(", ", nodes) + " before the playbook or its inputs changed"));
  }

  /** The same without the library's scripts. */
  public void forEachVisible(BiConsumer<String, List<String>> action) {
    mergeAccepted();
    mergeEdits();
    rows.forEach((title, texts) -> action.accept(title,
        texts.stream().map(text -> brief.getOrDefault(text, text)).distinct().toList()));
  }

  /** Adds {@code givenUp}, {@code accepted}, {@code edited} and {@code remarked}, unless they would be empty. */
  public static void write(RunRecord run, ObjectNode json) {
    run.givenUp().forEach(node -> JsonEvents.CODEC.addFields(json.withArray("givenUp").addObject(), node));
    run.accepted().forEach(finding -> JsonEvents.CODEC.addFields(json.withArray("accepted").addObject(), finding));
    run.edited().forEach(edit -> json.withArray("edited").addObject().put("at", edit.at().toString())
        .put("node", edit.node()).put("written", edit.where()).put("was", edit.was()).put("now", edit.now()));
    run.remarks().forEach(remark -> JsonEvents.CODEC.addFields(json.withArray("remarked").addObject(), remark));
  }
}
