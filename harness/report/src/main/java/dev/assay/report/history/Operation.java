package dev.assay.report.history;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.report.text.Wording;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** An invocation (or an event) and its completion, which is null if the history ends first. */
public record Operation(Entry invocation, @Nullable Entry completion) {
  /** A history does not say which operations read, so these are the built-in names. */
  public static final List<String> READS = List.of("read", "elements", "count", "list");

  private static final Set<String> OTHER_READS = Set.of("get", "exists", "observe", "drain");

  public boolean reads() {
    return READS.contains(invocation.f()) || OTHER_READS.contains(invocation.f());
  }

  /** Its outcome; unknown when it was never completed. */
  public EntryType outcome() {
    if (invocation.type() == EntryType.EVENT) {
      return EntryType.EVENT;
    }
    return completion == null ? EntryType.INFO : completion.type();
  }

  /** Nanoseconds since the run began. */
  public long start() {
    return Math.max(0, invocation.time());
  }

  /** Nanoseconds since the run began; {@code runEnd} when it was never completed. */
  public long end(long runEnd) {
    return Math.max(start(), completion == null ? runEnd : completion.time());
  }

  /** Its error or result, as {@link Wording#answered} words it. */
  public String answer() {
    return answer(Wording.VALUE_LENGTH);
  }

  /** The same, cut off after {@code length} characters. */
  public String answer(int length) {
    boolean nil =
        reads() && outcome() == EntryType.OK && completion != null && completion.value() == null;
    return nil ? "nil" : Wording.answered(invocation, completion, length);
  }

  /** The known-state notes attached to either of the operation's lines. */
  public List<KnownThen> known(List<KnownThen> all) {
    return all.stream().filter(each -> hasLine(line -> line == each.line())).toList();
  }

  /** Whether the index of its invocation or of its completion passes a test. */
  public boolean hasLine(LongPredicate test) {
    return test.test(invocation.index()) || (completion != null && test.test(completion.index()));
  }

  /** Removes the indexes of its lines from a set; returns whether the set had any. */
  public boolean removeFrom(Set<Long> lines) {
    boolean invoked = lines.remove(invocation.index());
    return (completion != null && lines.remove(completion.index())) || invoked;
  }

  /** The client's process number; 0 if the actor is not a client. */
  public int process() {
    return invocation.actor() instanceof Actor.Client(int number, _) ? number : 0;
  }

  /** The node that handled the operation; null if unknown. */
  public @Nullable String node() {
    return new OperationRecord(invocation, completion).server();
  }
}
