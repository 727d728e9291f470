package dev.upg.run.state;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Which findings the operator could accept to get past a refusal, and which were accepted at the failure prompt. Thread-safe. */
public final class AcceptOffers {
  private static final String ACCEPTED = "accepted at the prompt\t";

  private final Notes notes;
  private final Set<Offer> offers = ConcurrentHashMap.newKeySet();

  /**
   * The findings of one refusal that can be accepted.
   *
   * @param advice the line of the refusal that names the options. It links the offer to a failure
   * @param isEnough whether the refusal has no other findings
   */
  public record Offer(String advice, List<String> codes, boolean isEnough) {
    /** The failure without the advice, for a screen that has its own. */
    public Diagnostic removeFrom(Diagnostic failure) {
      var rest = failure.notes().stream().map(note -> new Note(note.name(), note.text().replace(advice, "").strip()));
      return new Diagnostic(failure.severity(), failure.code(), failure.title(), failure.at(), failure.related(),
          rest.toList());
    }
  }

  AcceptOffers(Notes notes) {
    this.notes = notes;
  }

  /** Replaces an earlier offer with the same advice. */
  public void add(Offer offer) {
    offers.removeIf(earlier -> earlier.advice.equals(offer.advice));
    offers.add(offer);
  }

  public Optional<Offer> of(Diagnostic failure) {
    var lines = failure.notes().stream().flatMap(note -> note.text().lines()).toList();
    return offers.stream().filter(offer -> lines.contains(offer.advice)).findFirst();
  }

  public void accept(Offer offer, String reason, Ledger ledger) {
    offer.codes.forEach(code -> notes.put(ACCEPTED + code, reason, ledger));
  }

  public Optional<String> reason(String code) {
    return notes.get(ACCEPTED + code).map(Notes.Note::value);
  }
}
