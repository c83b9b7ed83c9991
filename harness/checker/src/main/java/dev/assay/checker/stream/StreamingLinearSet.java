package dev.assay.checker.stream;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linear.OrderChecker;
import dev.assay.checker.model.UnreadSets;
import dev.assay.checker.stream.SetStream.ReadChain;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks guarantee {@code linearizable} per key for grow-only sets with unique elements, with the
 * same verdict as the whole-history checker. A set to which an element is added twice is unknown.
 * The proof is our own; those of Abdulla et al. (PLDI 2025) and Lee and Mathur (OOPSLA 2025) cover
 * sets that are queried one element at a time.
 *
 * <p><b>The rule.</b> An element is <em>known</em> once its add is acknowledged or a read that
 * shows it completes. The <em>moment</em> of a read that shows the set S is the latest invocation
 * among the read and the adds of S. A history is linearizable if and only if (1) the sets read form
 * a chain under inclusion; (2) a read shows each element at most once, and only if its add began
 * before the read completed and did not fail; (3) a read shows every element known before its
 * moment.
 *
 * <p>Each is necessary: elements are never removed, and an element required by (3) was present
 * before an operation began that is ordered no later than the read. Conversely, let all three hold.
 * Order the adds of the smallest set, its reads, the adds of the next set's new elements, its
 * reads, and so on, and last the acknowledged adds that no read shows; sort each group by
 * invocation. Every read is then legal. Suppose an operation x completed before an operation y
 * began that is ordered earlier. Then the set S of some read r lies between them or belongs to one
 * of them: y is r or an add of S, so it began by r's moment; and x is an add of an element not in
 * S, a read that shows such an element, or r itself. In the first two cases the element was known
 * before r's moment, contradicting (3). In the third, an add of S began after r completed,
 * contradicting (2).
 *
 * <p><b>Streaming.</b> When a read completes, its moment has passed, its elements' adds have begun
 * and the elements are known, and nothing that becomes known later can violate (3). So the rule is
 * decided for each read when it completes, and for each pair when the later one does, except for
 * adds that fail after their element was read. A violation is thus found at the very completion
 * that makes the history impossible. An indeterminate add stays open forever.
 *
 * <p><b>What is forgotten.</b> Let o be the earliest invocation of an open read, or now if there is
 * none. All future reads must show the elements known before o and, by (1), every set read that
 * lacks such an element. These elements are <em>settled</em>: it suffices to know that they must be
 * present. When their adds began does not matter, because anything known before the add of a
 * settled element began is settled too: that element either was known before o, or is in a set that
 * lacks one known before o, whose read by (3) showed everything known before its moment. Likewise,
 * the start of an indeterminate add does not matter if it was before o. A set of only settled
 * elements is contained in all future sets. What remains are the elements that became known since
 * o, each with the smallest set that shows it ({@link ReadChain}), and the unseen ones.
 */
public final class StreamingLinearSet extends StreamingObjects<SetStream> {
  /** The number of successful operations. */
  private long known;

  private final UnreadSets unread = new UnreadSets();

  /** Keeps about {@code mostBytes} at most; beyond that the verdict is unknown. */
  public StreamingLinearSet(long mostBytes) {
    super("linearizable", List.of("non-linearizable"), mostBytes);
  }

  @Override
  SetStream object(String key) {
    return new SetStream(key, /* linearizable= */ true);
  }

  @Override
  @Nullable String begin(SetStream set, String key, Entry invoke) {
    unread.accept(new OperationRecord(invoke, null));
    return set.begin(invoke);
  }

  @Override
  void end(SetStream set, OperationRecord done) {
    known += done.ok() ? 1 : 0;
    unread.accept(done);
    set.end(done, /* last */ false);
  }

  @Override
  Optional<String> gap() {
    return known == 0 ? Optional.of(OrderChecker.NOTHING_SAID) : unread.reason();
  }

  @Override
  String kept() {
    return "Every set is linearizable (%d operations with a known outcome).".formatted(known);
  }

  @Override
  long checked() {
    return known;
  }
}
