package dev.upg.run.event;

import java.util.List;

/**
 * The servers that a run has taken down, at one moment.
 *
 * @param stopped those that have got nothing since that can start them
 * @param unverified those that may be back, but have passed no check yet
 * @param staysDown whether stopping the run is known to start none of them. A playbook's own {@code leave} or {@code always} might
 */
public record DownNow(List<String> stopped, List<String> unverified, boolean staysDown) {
  public static final DownNow NONE = new DownNow(List.of(), List.of(), false);

  public DownNow {
    stopped = stopped.stream().distinct().toList();
    unverified = unverified.stream().distinct().toList();
  }
}
