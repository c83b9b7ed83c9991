package dev.assay.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A packed history against the list of entries that it was made from. */
class ReadHistoryTest {
  private static final List<Object> ATOMS =
      List.of(0L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, 1L << 61, 1.5, true, Nil.NIL, "", "a\ud800");

  private static Object value(Random random, int depth) {
    return switch (depth > 2 ? 0 : random.nextInt(5)) {
      case 0, 1 -> ATOMS.get(random.nextInt(ATOMS.size()));
      case 2 -> random.nextLong() >> random.nextInt(64);
      case 3 -> Stream.generate(() -> value(random, depth + 1)).limit(random.nextInt(6)).toList();
      default -> Map.of("k" + random.nextInt(9_000), value(random, depth + 1));
    };
  }

  private static List<Entry> history(Random random, int operations) {
    List<Entry> entries = new ArrayList<>();
    List<Entry> open = new ArrayList<>();
    for (long op = 0; op < operations; op++) {
      Actor actor = random.nextInt(9) == 0 ? new Actor.Nemesis() : new Actor.Client((int) op);
      Entry invoke =
          Entry.line(2L * entries.size(), EntryType.INVOKE, actor, "f" + op % 3, value(random, 0))
              .withOp(op % 2 == 0 ? op : op + (1L << 40))
              .withKey(random.nextInt(5) == 0 ? null : "key" + random.nextInt(7))
              .withTime(random.nextLong());
      entries.add(invoke);
      open.add(invoke);
      if (random.nextInt(10) > 0) {
        entries.add(
            open.remove(random.nextInt(open.size()))
                .withIndex(2L * entries.size())
                .withType(random.nextBoolean() ? EntryType.OK : EntryType.INFO)
                .withValue(random.nextBoolean() ? null : value(random, 0))
                .withError("e")
                .withNode("n")
                .withSession("s" + op)
                .withHint(new Hint("zxid", "all", "" + op)));
      }
    }
    return entries;
  }

  @Test
  void packedEntriesAndTheirOperationsComeBackAsTheyWere() {
    List<Entry> entries = history(new Random(1), 10_000);
    ReadHistory packed = ReadHistory.packed(entries.stream());
    assertThat(List.copyOf(packed)).isEqualTo(entries);
    List<OperationRecord> operations = Operations.ofClients(entries);
    assertThat(List.copyOf(packed.ofClients())).isEqualTo(operations);
    assertThat(packed.byKey().stream().map(List::copyOf).toList())
        .containsExactlyInAnyOrderElementsOf(Operations.byKey(operations).values());
    assertThat(packed.count("f1", EntryType.OK))
        .isEqualTo(
            operations.stream()
                .filter(each -> each.invoke().f().equals("f1") && each.outcome() == EntryType.OK)
                .count());
  }

  @Test
  void anEntryMayBeLargerThanAPage() {
    List<Long> large = new Random(1).longs(300_000, 0, 1L << 50).boxed().toList();
    Entry event = Entry.line(0, EntryType.EVENT, new Actor.Node("n1"), "state", large);
    List<Entry> entries = List.of(event, event.withIndex(1).withValue(1L));
    assertThat(ReadHistory.packed(entries.stream()).equals(entries)).isTrue();
  }

  @Test
  void aContradictionIsReportedWhenOperationsAreAskedFor() {
    Entry done = Entry.line(0, EntryType.OK, new Actor.Client(1), "read", null);
    ReadHistory packed = ReadHistory.packed(Stream.of(done));
    assertThat(packed.getFirst()).isEqualTo(done);
    for (Runnable ask : List.<Runnable>of(packed::ofClients, packed::byKey)) {
      assertThatThrownBy(ask::run).hasMessage("line 1: this completion has no open invocation");
    }
  }
}
