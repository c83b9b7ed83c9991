package dev.assay.report.page;

/** What each guarantee means, since its name alone may mean little to the reader. */
final class Meanings {
  private Meanings() {}

  /** Explains a guarantee in a sentence without its full stop; empty for an unknown one. */
  static String of(String guarantee) {
    return switch (guarantee) {
      case "linearizable" ->
          "the operations on each key take effect in a single order that respects real time";
      case "sequential" ->
          "each key's operations take effect in a single order that respects each session's order";
      case "session-order" ->
          "a session sees its own writes in order, and never sees an older state than before";
      case "durable" ->
          "every acknowledged write is present at the end, on every node, exactly once";
      case "append" ->
          "every acknowledged append is in the list, and all reads agree on the list's order";
      case "counter" -> "every increment is applied exactly once";
      case "queue" -> "every element is dequeued once, in order, and none is lost";
      case "converges" -> "reads may lag, but every acknowledged change is eventually visible";
      case "at-least-once" -> "every acknowledged element is delivered, perhaps repeatedly";
      case "unique-ids" -> "no id is generated twice";
      case "one-leader" -> "at most one candidate leads at any time";
      case "mutual-exclusion" -> "at most one client holds the lock at any time";
      case "fenced" -> "no write from an earlier epoch is accepted after one from a later epoch";
      case "configuration" ->
          "all clients see changes in one order, and none sees an older version after a newer one";
      case "watches" ->
          "a watcher is notified once of the next change, before it sees any later change";
      case "persistent-watches" ->
          "a connected session is notified once, and in order, of each change that it watches";
      case "lock-owned" -> "a client is granted a lock only if its key has owned the lock";
      case "ephemerals" -> "an ephemeral znode exists exactly as long as its session";
      case "membership" -> "a group lists only its live members";
      case "access" -> "a client can access or watch data only if the data's ACL allows it";
      case "barrier" -> "no client passes the barrier before all clients have reached it";
      case "ordered-log" -> "each sent message has one offset, and is polled in order";
      case "unique-names" -> "the names of sequential znodes are unique and increasing";
      case "atomic" -> "either all changes of a transaction are visible, or none";
      case "replicas-agree" -> "all nodes hold the same data after the same transaction";
      default -> meaningWithLeases(guarantee);
    };
  }

  private static String meaningWithLeases(String guarantee) {
    return switch (guarantee) {
      case "permits" -> "a semaphore never has more holders than permits";
      case "discovery" -> "a list has the live members, and soon loses the dead ones";
      case "cache" -> "a client's view never goes back, and catches up after the faults";
      case "lock-granted" -> "a free lock is granted to a client that waits for it";
      case "lease-kept" -> "without a fault, a holder keeps its lease";
      default -> meaningWithRevisions(guarantee);
    };
  }

  private static String meaningWithRevisions(String guarantee) {
    return switch (guarantee) {
      case "revisions" -> "revisions respect real time, and each read shows its revision's state";
      case "failed-writes" -> "a write that failed takes effect on no node";
      case "watch-range" ->
          "a watch receives only its own keys, and nothing before its start or after its end";
      case "watch-ordered" -> "a watch receives each event once, in the order of the revisions";
      case "watch-gapless" -> "a watch skips no change of its keys";
      case "watch-atomic" -> "all events of a revision arrive in one message";
      case "watch-resumable" -> "a watch can start at any revision that is still kept";
      case "watch-progress" -> "a progress notice follows all events that it covers";
      default -> meaningInEveryRun(guarantee);
    };
  }

  private static String meaningInEveryRun(String guarantee) {
    return switch (guarantee) {
      case "invariants" -> "the values that the nodes report obey the rules that the server claims";
      case "assertions" -> "no assertion in the server's own code fails";
      case "survives" -> "no node exits unless a fault causes it";
      case "recovers" -> "the system serves again soon after all faults are healed";
      case "progress" -> "a healthy majority keeps serving";
      case "exercised" ->
          "every operation type succeeded and every fault kind was proven to take effect";
      default -> "";
    };
  }
}
