package dev.assay.report.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.run.TracedEvent.Kind;
import dev.assay.report.history.Operation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The write of 5 to k1 goes to n1 at 1 s, and is acknowledged at 5 s. */
final class WriteTrailTest {
  private static final long SECOND = 1_000_000_000;
  private static final Operation WRITE = operation("write", 5L);

  private final List<Operation> operations = new ArrayList<>(List.of(WRITE));
  private final List<TracedEvent> events =
      new ArrayList<>(List.of(TracedEvent.of(0, Kind.LOG, "n1", "", "up")));

  private static Operation operation(String f, Object value) {
    Entry asked =
        Entry.line(0, EntryType.INVOKE, new Actor.Client(0), f, value).withKey("k1").withNode("n1");
    return new Operation(asked.withTime(SECOND), asked.withType(EntryType.OK).withTime(5 * SECOND));
  }

  private void at(long seconds, Kind kind, String node, String subject, long offset, String bytes) {
    List<Long> read = kind == Kind.MESSAGE ? List.of(seconds * SECOND) : List.of();
    events.add(
        new TracedEvent(
            seconds * SECOND, kind, node, subject, offset, bytes.length(), bytes, read));
  }

  private List<String> sentences() {
    return WriteTrail.sentences(
        WRITE, WritePattern.of(WRITE, operations, events), List.of("n1", "n2", "n3"), events);
  }

  @Test
  void saysWhoHadSyncedAndWhatRemovedIt() {
    at(2, Kind.WRITE, "n1", "log.tmp", 100, "put k1 5");
    at(2, Kind.RENAME, "n1", "log.tmp", 0, "log");
    at(3, Kind.SYNC, "n1", "log", 0, "");
    at(3, Kind.MESSAGE, "n1", "n2", 0, "put k1 5");
    at(4, Kind.WRITE, "n2", "log", 100, "put k1 5");
    at(4, Kind.SYNC, "n2", "other", 0, "");
    at(4, Kind.FAILED_SYNC, "n2", "log", 0, "");
    at(6, Kind.LOST, "n2", "log", 100, "put k1 5");
    at(7, Kind.TRUNCATE, "n1", "log", 108, "");
    at(8, Kind.TRUNCATE, "n1", "log", 100, "");
    assertThat(sentences())
        .satisfiesExactly(
            all -> assertThat(all).endsWith("when n1 and n2 had written it, and n1 had synced it."),
            n1 ->
                assertThat(n1)
                    .endsWith("synced it at 3.000 s. It truncated log before it, at 8.000 s."),
            n2 ->
                assertThat(n2).contains("from n1 at 3.000 s", "never synced it", "A crash lost it"),
            n3 -> assertThat(n3).contains("received no message", "made no disk write"));
  }

  @Test
  void theSummaryNamesEachNodeOnce() {
    for (String node : List.of("n1", "n2", "n3")) {
      at(2, Kind.WRITE, node, "log", 0, "put k1 5");
    }
    assertThat(sentences().getFirst())
        .endsWith("when n1, n2 and n3 had written it, but no node had synced it.");
    for (String node : List.of("n1", "n2", "n3")) {
      at(3, Kind.SYNC, node, "log", 0, "");
    }
    assertThat(sentences().getFirst()).endsWith("when n1, n2 and n3 had written and synced it.");
  }

  @Test
  void otherKeysValuesAndExpectationsAreNotTheWrite() {
    operations.add(operation("cas", List.of(5L, 6L)));
    at(2, Kind.WRITE, "n1", "log", 0, "put k1 5");
    for (String other : List.of("put k12 5", "put k1 55", "put k1 4 put k2 5", "cas k1 5 6")) {
      at(3, Kind.MESSAGE, "n1", "n2", 0, other);
    }
    assertThat(sentences().get(2)).startsWith("n2 received no message");
  }

  @Test
  void aPageThatIsRewrittenWithItStillHasIt() {
    at(2, Kind.WRITE, "n1", "db", 0, "k1=5 ....");
    at(6, Kind.WRITE, "n1", "db", 0, "k0=1 k1=5");
    at(7, Kind.WRITE, "n1", "db", 0, "k0=1 ....");
    assertThat(sentences().get(1)).endsWith("It overwrote it in db, at 7.000 s.");
  }

  @Test
  void aLaterByteThatLooksLikeTheValueIsNotTheWrite() {
    at(2, Kind.MESSAGE, "n1", "n2", 0, "k1 K\u0005");
    // The same encoding of 53.
    at(9, Kind.MESSAGE, "n1", "n2", 0, "k1 K5");
    assertThat(sentences()).singleElement().asString().contains("prove nothing");
  }

  @Test
  void claimsNothingWhereTheEncodingHidesIt() {
    at(2, Kind.WRITE, "n1", "log", 0, "azE1");
    assertThat(sentences()).singleElement().asString().contains("the encoding hides it");
    at(3, Kind.WRITE, "n1", "log", 4, "k1 five");
    assertThat(sentences()).singleElement().asString().contains("prove nothing");
  }
}
