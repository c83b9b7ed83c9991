package dev.assay.checker.judge;

import static dev.assay.checker.verdict.AnomalyNames.MISSING_AT_END;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingAtEndTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final List<Entry> history = new ArrayList<>();

  private void line(EntryType type, String node, String f, String key, @Nullable Object value) {
    Actor client = new Actor.Client(NODES.indexOf(node));
    Entry line = Entry.line(history.size(), type, client, f, value);
    history.add(line.withNode(node).withKey(key).withTime(history.size() * 1_000_000L));
  }

  private void done(String node, String f, String key, @Nullable Object argument, Object result) {
    line(EntryType.INVOKE, node, f, key, argument);
    line(EntryType.OK, node, f, key, result);
  }

  private void write(String key, long value) {
    done("n1", "write", key, value, value);
  }

  private void read(String node, String key, Object value) {
    done(node, "read", key, null, value);
  }

  private void finalPhase() {
    history.add(
        Entry.line(history.size(), EntryType.EVENT, new Actor.Nemesis(), Events.PHASE, "final"));
  }

  private static List<Checker> checkers(String workload) {
    return CheckRegistry.named(workload).orElseThrow().checkers(CheckRegistry.OF_RUN, true);
  }

  private Guarantee checked(String workload) {
    return Judge.judge(history, checkers(workload), Limits.DEFAULT).guarantees().getFirst();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDeletedKeyThatComesBackIsLastingOnlyIfTheFinalReadsHaveIt(boolean lasting) {
    write("a", 1);
    done("n1", "delete", "a", null, Nil.NIL);
    read("n2", "a", 1L);
    finalPhase();
    NODES.forEach(node -> read(node, "a", lasting && node.equals("n2") ? 1L : Nil.NIL));
    assertThat(AnomalyNames.of(checked("register")))
        .isEqualTo(lasting ? List.of("revived-key", MISSING_AT_END) : List.of("revived-key"));
    String story = String.join(" ", checked("register").story());
    assertThat(story).contains("op2 had deleted the key");
    assertThat(story.contains("n2 still lacked a delete that was acknowledged")).isEqualTo(lasting);
  }

  @Test
  void aKeyThatIsAbsentAtTheEndLacksNoWriteIfADeleteMayHaveFollowed() {
    write("a", 1);
    line(EntryType.INVOKE, "n1", "delete", "a", null);
    line(EntryType.INFO, "n1", "delete", "a", null);
    done("n2", "write", "b", 1L, 1L);
    read("n3", "b", Nil.NIL);
    finalPhase();
    read("n3", "a", Nil.NIL);
    read("n3", "b", 1L);
    assertThat(AnomalyNames.of(checked("register"))).containsExactly("stale-read");
  }

  @Test
  void aWriteAfterADeleteCanBeMissingAtTheEnd() {
    write("a", 1);
    done("n1", "delete", "a", null, Nil.NIL);
    write("a", 2);
    finalPhase();
    read("n2", "a", Nil.NIL);
    assertThat(AnomalyNames.of(checked("register"))).containsExactly(MISSING_AT_END);
  }

  @Test
  void aStaleReadThatItsNodeRepeatsAtTheEndIsOneLastingLoss() {
    for (String key : List.of("a", "b")) {
      write(key, 1);
      read("n2", key, Nil.NIL);
    }
    finalPhase();
    for (String key : List.of("a", "b")) {
      NODES.forEach(node -> read(node, key, node.equals("n2") ? Nil.NIL : 1L));
    }
    assertThat(AnomalyNames.of(checked("register"))).containsExactly(MISSING_AT_END);
    assertThat(checked("register").reason())
        .isEqualTo(
            "Not linearizable (missing-at-end) on key a: after all faults were healed, n2 still"
                + " lacked a write that was acknowledged at 0.0010 s; 2 keys are affected.");
  }

  @Test
  void anEarlierStaleReadHidesNeitherALossNorAnotherKeysAnomaly() {
    write("a", 1);
    read("n2", "a", Nil.NIL);
    write("b", 1);
    read("n1", "c", 7L);
    finalPhase();
    NODES.forEach(node -> read(node, "a", 1L));
    NODES.forEach(node -> read(node, "b", Nil.NIL));
    assertThat(AnomalyNames.of(checked("register")))
        .containsExactly("stale-read", MISSING_AT_END, "phantom-read");
  }

  @Test
  void nodesThatEndWithDifferentOnesOfTwoConcurrentWritesDisagree() {
    line(EntryType.INVOKE, "n2", "write", "a", 2L);
    write("a", 1);
    line(EntryType.OK, "n2", "write", "a", 2L);
    finalPhase();
    read("n1", "a", 1L);
    read("n2", "a", 2L);
    assertThat(checked("register").anomaly()).isEqualTo(MISSING_AT_END);
    assertThat(checked("register").reason()).contains("on key a", "n1 and n2 still disagreed");
  }

  @Test
  void aWriteOfUnknownOutcomeMayTakeEffectBetweenTheFinalReads() {
    line(EntryType.INVOKE, "n3", "write", "a", 2L);
    write("a", 1);
    read("n2", "a", Nil.NIL);
    finalPhase();
    read("n1", "a", 1L);
    read("n2", "a", 2L);
    assertThat(AnomalyNames.of(checked("register"))).containsExactly("stale-read");
  }

  @Test
  void aStaleReadOfOneWriteIsNotTheLossOfALaterOne() {
    write("a", 1);
    read("n2", "a", Nil.NIL);
    write("a", 2);
    finalPhase();
    NODES.forEach(node -> read(node, "a", 1L));
    assertThat(AnomalyNames.of(checked("register"))).containsExactly("stale-read", MISSING_AT_END);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSweepStandsInForTheFinalReadsOnlyIfAllNodesAgree(boolean agree) {
    write("a", 1);
    Map<String, Object> sweep = Map.of("await", List.of("sweep"));
    history.add(Entry.line(history.size(), EntryType.INVOKE, new Actor.Nemesis(), "pause", sweep));
    NODES.forEach(node -> read(node, "a", agree || node.equals("n2") ? Nil.NIL : 1L));
    finalPhase();
    assertThat(checked("register").anomaly()).isEqualTo(agree ? MISSING_AT_END : "stale-read");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeThatEndsAtAnOldRevisionDiffersFromOneThatWasBrieflyBehind(boolean catchesUp) {
    Map<String, Object> all = Map.of("prefix", "", "at", 0L);
    Map<String, Object> old = Map.of("prefix", "", "at", 0L, "revision", 1L, "items", List.of());
    List<Object> items = List.of(List.of("a", 7L, 2L));
    Map<String, Object> current = Map.of("prefix", "", "at", 0L, "revision", 2L, "items", items);
    done("n1", "put", "a", Map.of("value", 7L), Map.of("value", 7L, "revision", 2L));
    done("n2", "range", "", all, old);
    finalPhase();
    done("n1", "range", "", all, current);
    done("n2", "range", "", all, catchesUp ? current : old);
    Guarantee result = checked("revisions");
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INVALID);
    assertThat(AnomalyNames.of(result).contains(MISSING_AT_END))
        .as(result.reason())
        .isNotEqualTo(catchesUp);
  }

  /** The simulated store knows which nodes end behind it. */
  @ParameterizedTest
  @ValueSource(strings = {"register", "counter", "append", "list-append", "rw-register", "config"})
  void aLossIsLastingExactlyIfANodeEndsBehindAndNoVerdictChanges(String workload) {
    var seen = new TreeSet<String>();
    for (long seed = 0; seed < 200; seed++) {
      boolean behind = simulate(workload, new SplittableRandom(seed));
      List<Checker> last = List.of(checkers(workload).getLast());
      Guarantee result = Judge.judge(history, last, Limits.DEFAULT).guarantees().getFirst();
      assertThat(result.verdict())
          .as("seed %d", seed)
          .isEqualTo(last.getFirst().check(history, Limits.DEFAULT).getFirst().verdict());
      boolean invalid = result.verdict() == Verdict.INVALID;
      boolean named = invalid && AnomalyNames.of(result).contains(MISSING_AT_END);
      boolean lost = invalid && AnomalyNames.of(result).contains("lost");
      assertThat(named || (lost && behind)).as("seed %d: %s", seed, result).isEqualTo(behind);
      seen.add(behind ? "lasting" : invalid ? "brief" : "none");
    }
    assertThat(seen).containsExactly("brief", "lasting", "none");
  }

  private boolean simulate(String workload, SplittableRandom random) {
    history.clear();
    long writes = 1L + random.nextInt(5);
    for (long count = 1; count <= writes; count++) {
      change(workload, count);
      look(workload, NODES.get(random.nextInt(3)), count - (random.nextInt(6) == 0 ? 1 : 0));
    }
    finalPhase();
    boolean behind = false;
    for (String node : NODES) {
      long count = random.nextInt(6) == 0 ? random.nextLong(writes) : writes;
      behind |= count < writes;
      look(workload, node, count);
    }
    return behind;
  }

  private void change(String workload, long count) {
    List<?> txn = List.of(List.of(workload.equals("rw-register") ? "w" : "append", "a", count));
    switch (workload) {
      case "register" -> write("a", count);
      case "counter" -> done("n1", "increase", "a", 1L, 1L);
      case "append" -> done("n1", "append", "a", count, count);
      case "config" -> done("n1", "write", "a", count, List.of(count, count - 1));
      default -> done("n1", "txn", "a", txn, txn);
    }
  }

  /** Reads the state after the first {@code count} changes. */
  private void look(String workload, String node, long count) {
    Object register = count == 0 ? Nil.NIL : count;
    Object list = LongStream.rangeClosed(1, count).boxed().toList();
    switch (workload) {
      case "register" -> read(node, "a", register);
      case "counter" -> read(node, "a", count);
      case "append" -> read(node, "a", list);
      case "config" -> {
        Object result = Map.of("value", register, "version", count - 1);
        done(node, "observe", "a", Map.of("synced", true), result);
      }
      default -> {
        Object value = workload.equals("rw-register") ? register : list;
        Object asked = List.of(List.of("r", "a", Nil.NIL));
        done(node, "txn", "a", asked, List.of(List.of("r", "a", value)));
      }
    }
  }
}
