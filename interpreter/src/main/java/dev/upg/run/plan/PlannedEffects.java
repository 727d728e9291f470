package dev.upg.run.plan;

import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Availability.Transition;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.tree.OnResume;
import dev.upg.language.value.Value;
import dev.upg.run.effect.CommandEffect;
import dev.upg.run.effect.Effect;
import dev.upg.run.effect.Effects;
import dev.upg.run.effect.LiveEffects;
import dev.upg.run.effect.NativeEffect;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Site;
import dev.upg.run.journal.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;

/** The effects of a plan: probes run, changes are only listed. */
record PlannedEffects(RunServices run, Foresight foresight) implements Effects {
  /** How much of a command names what is known after it. */
  private static final int NAME = 60;

  @Override
  public <X extends Exception> Value look(Effect<X> effect, Site site, Span at) throws X {
    foresight.looked();
    // After a change, no answer is certain, and nothing has happened that the library could notice by probing again.
    var known = foresight.hasChange() && LibrarySource.contains(at)
        ? foresight.answers()
        : new HashMap<Object, Answer>();
    return LiveEffects.readOnly(run).lookOnce(effect, known, site, at);
  }

  @Override
  public <X extends Exception> Value change(Effect<X> effect, Site site, Span at, OnResume onResume) {
    site.admit(effect, at);
    var reporter = run.reporter();
    var node = effect.node().name();
    var text = reporter.hideSecrets(effect.text());
    var title = Lines.squeezed(Lines.openingComment(text).orElse(text));
    var name = node + ": " + StringUtils.abbreviate(title, "…", NAME);
    var meaning = site.meaning(at, effect::programs);
    // In a run, the library finds what it has staged, and doesn't stage it again.
    boolean stages = meaning.onlyPrepares() && !site.handsOver() && LibrarySource.contains(at);
    if (stages && !foresight.staged().add(List.of(node, text))) {
      return effect.unknown(name);
    }
    var target = site.changesCluster() ? "the cluster" : node;
    if (effect instanceof CommandEffect command) {
      var request = command.request();
      var input = effect.input().map(reporter::hideSecrets)
          .or(() -> request.upload().map(upload -> "the file " + upload.file()));
      foresight.tell(new PlanItem.Change(node, text, request.user(), request.directory().map(reporter::hideSecrets),
          input, effect.timeout(), effect.retry().shown(), target, foresight.seen().or(foresight::choice)));
    } else {
      foresight.tell(new PlanItem.Change(node, text, Optional.empty(), Optional.empty(), Optional.empty(),
          effect.timeout(), Optional.empty(), target, foresight.choice()));
    }
    foresight.roster().changed(effect.node(), meaning);
    if (meaning.takesDown()) {
      site.node().ifPresent(foresight.restarted()::add);
    }
    boolean onlyStops = meaning.transition() == Transition.STOPS
        && (LibrarySource.contains(at) || effect.programs().size() == 1);
    if (effect instanceof NativeEffect && meaning.onlyPrepares()) {
      // Such as a fetch, which writes only here.
      foresight.alters(Value.NodeRef.THIS_MACHINE, Optional.of(Value.NodeRef.THIS_MACHINE), name);
    } else if (!onlyStops) {
      foresight.alters(node, site.node(), name);
    }
    foresight.changed(name);
    foresight.report(name);
    return effect.unknown(name);
  }
}
