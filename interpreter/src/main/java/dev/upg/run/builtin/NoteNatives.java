package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.eval.Doubts;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.state.Downtime;
import dev.upg.run.state.Notes;
import java.util.List;
import java.util.Map;

/** The {@link Notes} of the modules {@code service}, {@code machine} and {@code openmldb}. */
final class NoteNatives {
  private NoteNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    for (var module : List.of("service", "machine", "openmldb")) {
      natives.put(module + "._note", NoteNatives::note);
      natives.put(module + "._noted",
          call -> call.noted(call.text(0)).map(note -> Value.text(note.value())).orElse(Value.NONE));
    }
    natives.put("service._note_masked", call -> {
      call.note(call.text(0), call.maskedText(1));
      return Value.NOTHING;
    });
    natives.put("service._noted_earlier",
        call -> call.notedEarlier(call.node(0), call.text(1)).map(Value::text).orElse(Value.NONE));
    natives.put("service._is_inherited",
        call -> Value.bool(call.noted(call.text(0)).filter(Notes.Note::isInherited).isPresent()));
    natives.put("service._is_before_retry", call -> Value.bool(call.isNotedBeforeRetry(call.text(0))));
    natives.put("service._is_first", call -> Value.bool(call.first(call.text(0), call.text(1)).equals(call.text(1))));
    natives.put("service.playbook_name", call -> Value.text(call.playbook(call.text(0))));
    natives.put("service.limit_downtime",
        call -> new Value.Time(call.downtime().limit(call.now(), call.duration(0), call.text(1))));
    natives.put("service.fall_back_without", call -> {
      call.note(Downtime.fallbackKey(call.node(0).name()), call.optional(1).map(Value::show).orElse(""));
      return Value.NOTHING;
    });
    natives.put("service._run_name", call -> Value.text(call.runName()));
    natives.put("service.is_guessed", call -> Value.bool(call.doubts().isGuessed(call.node(0), call.text(1))));
    natives.put("service._report_candidates", call -> {
      call.doubts().addCandidates(call.node(0).name(),
          new Doubts.Candidates(call.text(1).lines().toList(), call.text(2)));
      return Value.NOTHING;
    });
    natives.put("service.is_given_up", call -> Value.bool(call.isGivenUp(call.node(0))));
    natives.put("service._is_unfinished", call -> Value.bool(call.isUnfinished(call.node(0))));
    natives.put("service.has_operator", call -> Value.bool(call.hasOperator(call.text(0))));
    natives.put("service.is_confirmed", call -> Value.bool(call.isConfirmed(call.text(0))));
    natives.put("service.undoes_run", call -> Value.bool(call.undoesRun()));
    natives.put("service.is_postponed", call -> Value.bool(call.isPostponed(call.node(0))));
    natives.put("service.was_left_down", call -> Value.bool(call.wasLeftDown(call.node(0))));
    natives.put("service.is_selected", call -> Value.bool(call.isSelected(call.node(0))));
  }

  static Value note(NativeCall call) {
    call.note(call.text(0), call.text(1));
    return Value.NOTHING;
  }
}
