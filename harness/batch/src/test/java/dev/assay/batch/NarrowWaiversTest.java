package dev.assay.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import dev.assay.core.run.TextFile;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Waivers whose conditions keep them from hiding other bugs with the same anomaly. */
final class NarrowWaiversTest {
  private static final String NO_SNAPSHOT = "survives | node-exits after power-loss: No snapshot";

  private final List<Entry> history = new ArrayList<>();
  private final List<Guarantee> broken = new ArrayList<>();

  private void fault(String kind) {
    history.add(Entry.line(history.size(), EntryType.INVOKE, new Actor.Nemesis(), kind, Map.of()));
  }

  private void exit(String node, String message) {
    Object value = Map.of("provoked", false, "cause", "IOException in load", "message", message);
    history.add(
        Entry.line(history.size(), EntryType.EVENT, new Actor.Node(node), Events.DIED, value));
  }

  private void violate(String guarantee, String anomaly, String... story) {
    broken.add(Guarantee.invalid(guarantee, anomaly, "It broke.", List.of(story), history));
  }

  private static Waivers waivers(String... middles) {
    String text =
        Stream.of(middles)
            .map(middle -> "* | store | " + middle + " | 2027-03-31 | known")
            .collect(Collectors.joining("\n"));
    return Waivers.parse(TextFile.of(text), List.of(), LocalDate.of(2027, 1, 1));
  }

  private boolean isWaivedBy(String... middles) {
    List<String> classes = broken.stream().map(RunFindings::classOf).toList();
    Circumstances seen = Circumstances.of(broken, history);
    return !waivers(middles).covering("set", "store", classes, seen).isEmpty();
  }

  @Test
  void aWaiverForOneExitCoversTheRecoveryThatItPrevents() {
    fault("power-loss");
    exit("n1", "No snapshot found");
    violate("survives", "unprovoked-death");
    violate("recovers", "no-recovery");
    assertThat(isWaivedBy(NO_SNAPSHOT)).isTrue();
    assertThat(isWaivedBy("survives | node-exits: IOException in load")).isTrue();
    assertThat(isWaivedBy("survives | node-exits: bad magic")).isFalse();
    assertThat(isWaivedBy("survives | unprovoked-death: No snapshot")).isFalse();
  }

  @Test
  void aSecondCrashInTheSameRunNeedsItsOwnWaiver() {
    fault("power-loss");
    exit("n1", "No snapshot found");
    exit("n2", "bad magic number");
    violate("survives", "unprovoked-death");
    assertThat(isWaivedBy(NO_SNAPSHOT)).isFalse();
    assertThat(isWaivedBy(NO_SNAPSHOT, "survives | *: bad magic")).isTrue();
  }

  @Test
  void theSameCrashWithoutTheFaultOrBeforeItIsAnotherBug() {
    fault("kill");
    exit("n1", "No snapshot found");
    fault("power-loss");
    violate("survives", "unprovoked-death");
    assertThat(isWaivedBy(NO_SNAPSHOT)).isFalse();
    assertThat(isWaivedBy("survives | node-exits after power-loss, kill")).isTrue();
  }

  @Test
  void aWaivedExitCoversNoLostData() {
    fault("power-loss");
    exit("n1", "No snapshot found");
    violate("survives", "unprovoked-death");
    violate("durable", "lost");
    assertThat(isWaivedBy(NO_SNAPSHOT)).isFalse();
  }

  @Test
  void aWaiverForExitsCoversNoOutageWithoutOne() {
    fault("power-loss");
    violate("recovers", "no-recovery");
    assertThat(isWaivedBy("survives | node-exits")).isFalse();
  }

  @Test
  void aTextMatchesTheKnownIssueButNoOtherLineOfTheCounterexample() {
    violate("linearizable", "stale-read", "A read of ISSUE-2.");
    broken.add(broken.removeLast().remarking(List.of(new Remark.KnownIssue("store", "ISSUE-1."))));
    assertThat(isWaivedBy("linearizable | stale-read: ISSUE-1")).isTrue();
    assertThat(isWaivedBy("linearizable | stale-read: ISSUE-2")).isFalse();
    assertThat(isWaivedBy("linearizable | lost-write: ISSUE-1")).isFalse();
  }

  @Test
  void exitsBeyondTheStoredOnesMeetNoCondition() {
    fault("power-loss");
    for (int number = 0; number <= 10; number++) {
      exit("n1", "No snapshot " + number);
    }
    violate("survives", "unprovoked-death");
    assertThat(isWaivedBy(NO_SNAPSHOT)).isFalse();
    assertThat(isWaivedBy("survives | node-exits")).isTrue();
  }

  @Test
  void anAssertionsMessageHasNoConditions() {
    violate("assertions", "commit after sync: in order");
    assertThat(isWaivedBy("assertions | commit after sync: in order")).isTrue();
    assertThat(isWaivedBy("assertions | commit")).isFalse();
  }

  @Test
  void aMisspeltFaultIsReported() {
    assertThatThrownBy(() -> waivers("survives | node-exits after powerloss: No snapshot"))
        .hasMessage("line 1: unknown kind of fault 'powerloss'; see assay list faults");
  }
}
