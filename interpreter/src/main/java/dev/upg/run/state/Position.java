package dev.upg.run.state;

import dev.upg.run.journal.Entry.Look.Use;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.Optional;

/**
 * Where a thread of the run is, and what the journal records there.
 *
 * @param recorded false in conditions that every process evaluates itself, and in pure functions. The place doesn't advance there
 * @param within the innermost {@code wait} or {@code ensure}: it settles an interrupted change by running again
 */
public record Position(Place place, boolean recorded, Optional<Place> within, Purpose purpose) {
  public static final Position START = new Position(Place.ROOT, true, Optional.empty(),
      new Purpose(Place.ROOT, Use.CHECK));
  public static final Position NOWHERE = START.unrecorded();

  /**
   * Why the probes here run.
   *
   * @param owner the statement, or the block that can use the value
   */
  public record Purpose(Place owner, Use use) {
    public boolean isCheck() {
      return use == Use.CHECK;
    }
  }

  public Position then(Step step) {
    return recorded ? new Position(place.then(step), true, within, purpose) : this;
  }

  public Position at(Place other) {
    return recorded ? new Position(other, true, within, purpose) : this;
  }

  public Position statement(int index) {
    return then(new Step.Statement(index));
  }

  public Position unrecorded() {
    return new Position(place, false, Optional.empty(), purpose);
  }

  public Position serving(Purpose why) {
    return new Position(place, recorded, within, why);
  }

  /** Inside the wait or ensure that is here. */
  public Position settling() {
    return recorded ? new Position(place, true, Optional.of(place), purpose) : this;
  }

  /** Whether a place of the journal is here or inside. */
  public boolean contains(Place other) {
    return recorded && other.isUnder(place);
  }

  /** Whether this is in what deals with a failure. */
  public boolean isInHandler() {
    return place.isIn(Step.Part.RESCUE) || place.isIn(Step.Part.ALWAYS) || place.isIn(Step.Part.ELSE);
  }
}
