package dev.assay.search.trial;

/**
 * A moment in one node's work at which a fault can be injected.
 *
 * @param role {@code leader} or {@code follower}, the node's role at the end of the phase
 * @param node the node's name in trials
 * @param event a disk call ({@code sync:log.*}), a log line ({@code log:…}), a role change ({@code
 *     role:…}), or empty for the end of the phase
 * @param previous the preceding disk call; empty if there was none in this phase. At the end of a
 *     phase, a write that was never synced
 * @param context the files that the node changed earlier in this phase, and whether other nodes
 *     were down. Points with the same context and file probably behave alike
 * @param repeated whether the node made the same call earlier in this phase
 * @param step the index of the step that starts the phase; -1 before the first fault
 * @param delayMillis the time from that step to the event
 */
public record CrashPoint(
    String phase,
    String role,
    String node,
    String event,
    String previous,
    String context,
    boolean repeated,
    int step,
    long delayMillis) {

  /** Equal for the same point in different trials. */
  public String key() {
    return String.join("|", phase, role, event, repeated ? previous : "");
  }

  /** Another point of the same node in the same phase. */
  public CrashPoint at(
      String other, String before, String otherContext, boolean again, long millis) {
    return new CrashPoint(phase, role, node, other, before, otherContext, again, step, millis);
  }

  public boolean atDiskCall() {
    return !event.isEmpty() && !event.startsWith("log:") && !event.startsWith("role:");
  }

  public String file() {
    return event.substring(event.indexOf(':') + 1);
  }
}
