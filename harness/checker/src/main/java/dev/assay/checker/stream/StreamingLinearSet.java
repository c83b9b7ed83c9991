package dev.assay.checker.stream;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linear.OrderChecker;
import dev.assay.checker.model.UnreadSets;
import dev.assay.checker.stream.SetStream.ReadChain;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Guarantee {@code linearizable} of sets that grow, each under its key, whose elements are added
 * once: as the checker of whole histories says it. A set of which an element is added twice is
 * "unknown". The argument is our own; those of Abdulla et al. (PLDI 2025) and Lee and Mathur
 * (OOPSLA 2025) are about sets that are asked for one element at a time.
 *
 * <p><b>The rule.</b> An element is known since its add was acknowledged, or since a read that
 * shows it was over, whichever was first. A read that shows the set S has the <em>moment</em> at
 * which the last operation began of the read itself and the adds of S. A history is linearizable if
 * and only if (1) of the sets that reads show each contains the smaller ones; (2) a read shows only
 * elements whose adds had begun when it was over, and did not fail, and each once; (3) each element
 * that was known before a read's moment is shown by it.
 *
 * <p>Each is necessary: elements do not go away, and what (3) demands was there before an operation
 * began that comes no later than the read. Now let all three hold. Put the adds of the smallest set
 * first, then its reads, the adds of what the next set has besides, its reads, and so on, and last
 * the acknowledged adds that no read shows; among each of these by their beginnings. Each read is
 * right. Were an operation over before one began that stands in an earlier place, some set S, of a
 * read r, would lie between the two or be that of one of them: the one that began late is r or an
 * add of S, so that it began by r's moment; the one that was over early is an add of an element
 * that S lacks, or a read that shows such an element, or r itself. In the first two cases the
 * element was known before r's moment, against (3). In the third an add of S began when r was over,
 * against (2).
 *
 * <p><b>While it grows.</b> When a read is over, its moment has passed, what it shows has been
 * begun and is known, and what becomes known later cannot offend against (3). So the rule is
 * decided of each read, and of each two, when the later of them is over, but for adds that fail
 * although their elements were shown: a violation is found at the very completion that makes the
 * history impossible. An add of unknown outcome stays open for ever.
 *
 * <p><b>What is forgotten.</b> Let o be the first invocation of a read that is open, or now if none
 * is. All reads to come must show what was known before o, and, as (1) holds, each set that a read
 * showed which lacks such an element. These are the <em>settled</em> elements: of them it is enough
 * to know that they must be there. When their adds began does not matter: what was known before the
 * add of a settled element began is settled as well. For such an element was known before o; or it
 * is in a set that lacks one that was known before o, and the read of that set had, by (3), to show
 * what was known before its moment. Likewise it does not matter when an add of unknown outcome
 * began, if that was before o. Sets all of whose elements are settled are contained in all that is
 * to come. What stays are the elements that became known since o, each with the smallest set that
 * shows it ({@link ReadChain}), and those that were not seen so far.
 */
public final class StreamingLinearSet extends StreamingObjects<SetStream> {
  /** How many operations surely took effect, or saw something. */
  private long known;

  private final UnreadSets unread = new UnreadSets();

  /** Remembers about {@code mostBytes} at most; beyond that the verdict is unknown. */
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
    known += done.outcome() == EntryType.OK ? 1 : 0;
    unread.accept(done);
    set.end(done, /* last */ false);
  }

  @Override
  Optional<String> gap() {
    return known == 0 ? Optional.of(OrderChecker.NOTHING_SAID) : unread.reason();
  }

  @Override
  String kept() {
    return "One order for each set explains all %d operations that are known.".formatted(known);
  }

  @Override
  Map<String, Object> details() {
    return Map.of("keys", keys(), "operations", known);
  }
}
