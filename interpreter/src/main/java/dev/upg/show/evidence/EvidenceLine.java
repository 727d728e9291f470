package dev.upg.show.evidence;

import dev.upg.transport.host.OutputListener;
import java.time.Instant;
import java.util.List;

/** The lines that only evidence has, beside a run's events. Their names are their names in JSON. */
sealed interface EvidenceLine {
  /** The fields of {@link ProcessFacts} follow. */
  record ProcessBegan(int format, Instant at) implements EvidenceLine {}

  /** Several lines at once, in place of the event of this name. */
  record CommandOutput(Instant at, long id, OutputListener.Stream stream, List<String> lines) implements EvidenceLine {}

  /** A probe has printed the same as an earlier one of this process. */
  record OutputRepeated(Instant at, long id, long earlier) implements EvidenceLine {}

  record OutputLeftOut(Instant at, long id, long lines, long characters) implements EvidenceLine {}

  /** So many couldn't be written before this line. */
  record EventsLost(long count) implements EvidenceLine {}
}
