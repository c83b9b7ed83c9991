package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import java.util.List;

/**
 * Something that happened around a counterexample. It may or may not be the cause. In each record,
 * {@code what} is a clause without a time.
 */
public sealed interface Circumstance extends Remark {
  /** The likeliest fault and the deciding event. It begins the explanation. */
  record Lead(String sentence) implements Circumstance {}

  /** A fault outside the stretches; {@code earlier} if it ended before the counterexample. */
  record Fault(String what, long fromNanos, long toNanos, boolean earlier) implements Circumstance {
    @Override
    public String sentence() {
      return "%s: %s, from %s to %s."
          .formatted(lead(earlier), what, Entry.moment(fromNanos), Entry.moment(toNanos));
    }
  }

  /** An election outside the stretches; {@code earlier} if it preceded the counterexample. */
  record LeaderChange(String what, long nanos, boolean earlier) implements Circumstance {
    @Override
    public String sentence() {
      return "%s: %s, seen at %s.".formatted(lead(earlier), what, Entry.moment(nanos));
    }
  }

  /** The heading of a stretch's steps, with what Assay did before the first. */
  record Stretch(long number, List<String> waits) implements Circumstance {
    @Override
    public String sentence() {
      return ("Stretch %d, a series of faults, ran around the violation, which may not need all of"
              + " its steps.%s")
          .formatted(number, waits.isEmpty() ? "" : " First, Assay " + Words.list(waits) + ".");
    }
  }

  /**
   * A fault, a heal or an election within a stretch.
   *
   * @param delayMillis how soon it followed an election; -1 unless that was very soon
   * @param waits what Assay did before the next step
   */
  record Step(int number, long nanos, long delayMillis, String what, List<String> waits)
      implements Circumstance {
    /** The first part of the sentence: {@code Step 3, at 1.2000 s:}. */
    public String label() {
      return "Step %d, at %s:".formatted(number, Entry.moment(nanos));
    }

    /** The second part. */
    public String event() {
      return (delayMillis < 0 ? "" : delayMillis + " ms later, ") + what + ".";
    }

    /** The rest, which is empty or begins with a space. */
    public String afterwards() {
      return waits.isEmpty() ? "" : " Assay then " + Words.list(waits) + ".";
    }

    @Override
    public String sentence() {
      return label() + " " + event() + afterwards();
    }
  }

  /** A computed crash of the whole cluster, after which the nodes {@code first} started first. */
  record Crash(String what, long nanos, List<String> first) implements Circumstance {
    @Override
    public String sentence() {
      return "Crash: %s, at %s. Restarted first: %s."
          .formatted(what, Entry.moment(nanos), String.join(", ", first));
    }
  }

  /** A node, and what its disk had not synced at a computed crash. */
  record Unsynced(String what) implements Circumstance {
    @Override
    public String sentence() {
      return "Not yet synced on " + what + ".";
    }
  }

  private static String lead(boolean earlier) {
    return earlier ? "Shortly before" : "Meanwhile";
  }
}
