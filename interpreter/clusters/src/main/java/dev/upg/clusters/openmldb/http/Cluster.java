package dev.upg.clusters.openmldb.http;

import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.run.clock.Clock;
import java.time.ZoneId;

/** What the ports answer for. The model is guarded by its own monitor, and told the time before each call. */
public record Cluster(OpenmldbModel model, Clock clock, ZoneId zone) {}
