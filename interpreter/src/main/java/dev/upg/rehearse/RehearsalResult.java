package dev.upg.rehearse;

import dev.upg.language.source.Span;
import java.time.Duration;
import java.util.List;

/**
 * @param cluster its description
 * @param undisturbed if it has a violation, no disaster is tried
 * @param available how many disasters there are for this playbook
 * @param trials in the planned order
 * @param statements those of the playbook that have a disaster or make a change, in their order
 * @param rest an estimate for the available disasters that weren't tried
 * @param unsupported the checks and disasters that this cluster can't support, one sentence each
 * @param stopped whether the rehearsal was interrupted
 */
public record RehearsalResult(String cluster, TrialResult undisturbed, int available, List<TrialResult> trials,
    List<Span> statements, Duration rest, List<String> unsupported, boolean stopped) {}
