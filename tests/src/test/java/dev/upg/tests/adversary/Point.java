package dev.upg.tests.adversary;

/**
 * The gap between a request's effect and the next request. Probes of several members run side by side, so each member counts its own.
 *
 * @param stage how many changes, prompts and launches there have been
 * @param count how often the member has had this request in this stage
 */
record Point(int stage, String member, Verb verb, int count) {
  @Override
  public String toString() {
    return stage + "." + member + "." + verb + "." + count;
  }
}
