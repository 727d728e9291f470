package dev.upg.run.state;

import dev.upg.run.journal.Place;
import java.util.List;

/**
 * Changes are to be made again that lie before the statement which found that out: the block that has them all goes on from the first.
 * Whatever it passes on its way there ends as by a failure: scopes are left.
 */
public final class Rerun extends RuntimeException {
  private static final long serialVersionUID = 1;
  private final transient List<Place> places;

  /** @param places as they are in the journal */
  public Rerun(List<Place> places) {
    super("changes are made again", null, false, false);
    this.places = List.copyOf(places);
  }

  public List<Place> places() {
    return places;
  }
}
