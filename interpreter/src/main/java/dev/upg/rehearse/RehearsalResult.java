package dev.upg.rehearse;

import java.util.List;

/**
 * @param cluster its description
 * @param undisturbed if it has a violation, no disaster is tried
 * @param available how many disasters there are for this playbook
 * @param trials in the planned order
 * @param unsupported the checks and disasters that this cluster can't support, one sentence each
 * @param stopped whether the rehearsal was interrupted
 */
public record RehearsalResult(String cluster, TrialResult undisturbed, int available, List<TrialResult> trials,
    List<String> unsupported, boolean stopped) {}
