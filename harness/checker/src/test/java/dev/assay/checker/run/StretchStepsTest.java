package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Which stretches a violation suspects, and how it describes them. */
class StretchStepsTest {
  private final List<Entry> history = new ArrayList<>();

  private Entry line(EntryType type, Actor actor, String f, Object value) {
    history.add(
        Entry.line(history.size(), type, actor, f, value).withTime(history.size() * 1_000_000L));
    return history.getLast();
  }

  private Entry evidence() {
    return line(EntryType.EVENT, new Actor.Client(1), "seen", "x");
  }

  private void leader(String node) {
    line(EntryType.EVENT, new Actor.Node(node), "leader", Map.of());
  }

  /** Injects a fault, and returns its heal. */
  private Runnable inject(long stretch, String kind, String node, Map<String, Object> more) {
    Map<String, Object> value = new HashMap<>(more);
    value.putAll(
        Map.of("fault", (long) history.size(), "stretch", stretch, "nodes", List.of(node)));
    value.put("proven", true);
    Consumer<String> step =
        phase -> {
          value.put("phase", phase);
          line(EntryType.INVOKE, new Actor.Nemesis(), kind, Map.copyOf(value));
          line(EntryType.INFO, new Actor.Nemesis(), kind, Map.copyOf(value));
        };
    step.accept("begin");
    return () -> step.accept("end");
  }

  private Entry during(long stretch) {
    Runnable heal = inject(stretch, "kill", "n1", Map.of("until", List.of("reads")));
    Entry evidence = evidence();
    heal.run();
    return evidence;
  }

  private List<String> steps(Entry... evidence) {
    Guarantee lost = Guarantee.invalid("durable", "lost", "Lost.", List.of(), List.of(evidence));
    List<String> lines =
        CircumstanceFinder.addedTo(lost, history).remarks().stream().map(Remark::sentence).toList();
    assertThat(lines).first().asString().contains("may not need all of its steps");
    return lines.stream().skip(1).map(line -> line.replaceFirst(".*?: ", "")).toList();
  }

  private List<Long> suspects(Entry... evidence) {
    return SuspectStretches.of(history, List.of(evidence));
  }

  @Test
  void theStretchOfTheWriteIsSuspectedBeforeThatOfTheRead() {
    Entry first = during(1);
    Entry between = evidence();
    Entry second = during(2);
    Entry third = during(3);
    assertThat(suspects()).containsExactly(3L);
    Entry timed = during(0);
    assertThat(suspects(between)).containsExactly(1L);
    assertThat(suspects(between, second)).containsExactly(2L);
    assertThat(suspects(first, third)).containsExactly(1L, 3L);
    assertThat(suspects(first, timed)).containsExactly(1L, 2L);
    assertThat(suspects(timed)).isEmpty();
  }

  @Test
  void anActionIsOneStepUnlessAFaultInterruptsItAndAFaultWithoutAnEffectIsNone() {
    inject(1, "action-dump", "n1", Map.of()).run();
    inject(1, "action-dump", "n1", Map.of()).run();
    inject(1, "hold-thread", "n1", Map.of("applied", false)).run();
    Runnable end = inject(1, "action-compact", "n2", Map.of());
    inject(1, "pause", "n2", Map.of());
    end.run();
    assertThat(steps(evidence()))
        .containsExactly(
            "the action dump on n1 succeeded.",
            "the action compact on n2 began.",
            "n2 was paused.",
            "the action compact on n2 succeeded.");
  }

  @Test
  void faultsWaitsAndElectionsAreListedInOrderUntilTheViolation() {
    leader("n1");
    Entry write = evidence();
    Runnable deliver =
        inject(
            1,
            "partition-oneway",
            "n1",
            Map.of("links", List.of(List.of("n1", "n3")), "hold", true, "delivered", 2L));
    leader("n2");
    Runnable restart =
        inject(1, "power-loss", "n2", Map.of("await", List.of("tail:1", "leader", "writes:3")));
    deliver.run();
    Entry read = evidence();
    restart.run();
    assertThat(steps(write, read))
        .containsExactly(
            "the messages from n1 to n3 were held back. Assay then tried 1 write on n1 and waited"
                + " for a leader.",
            "n2 was elected. Assay then waited for 3 acknowledged writes.",
            "1 ms later, the leader n2 lost power.",
            "the cut from n1 to n3 was healed, which delivered 2 old messages.");
  }

  @Test
  void likeWaitsAreAddedUpAndEmptyOnesAreLeftOut() {
    Entry write = evidence();
    List<String> cues =
        List.of("writes:2", "lag", "writes:2", "tail:0", "writes:2", "check", "check", "idle");
    inject(1, "kill", "n1", Map.of("until", cues)).run();
    assertThat(steps(write, evidence()).getFirst())
        .isEqualTo(
            "n1 was killed. Assay then waited for 6 acknowledged writes and then for reads from"
                + " all reachable nodes and held the clients back.");
  }

  @Test
  void eachCircumstanceKeepsItsTimesAndItsWaitsApartFromWhatHappened() {
    leader("n1");
    Entry write = during(1);
    inject(0, "pause", "n2", Map.of()).run();
    leader("n2");
    Map<String, Object> crash = Map.of("text", "a kill", "first", List.of("n1", "n3"));
    line(EntryType.EVENT, new Actor.Nemesis(), "crash", crash);
    assertThat(
            CircumstanceFinder.around(
                new Suspects("durable", List.of(write, evidence()), -1, history), history))
        .containsExactly(
            new Circumstance.Stretch(1, List.of()),
            new Circumstance.Step(
                1,
                1_000_000,
                -1,
                "the leader n1 was killed",
                List.of("waited for reads from the leader")),
            new Circumstance.Step(2, 4_000_000, -1, "n1 was restarted", List.of()),
            new Circumstance.Fault("pause of n2", 6_000_000, 9_000_000, false),
            new Circumstance.LeaderChange("n2 replaces n1 as leader", 10_000_000, false),
            new Circumstance.Crash("a kill", 11_000_000, List.of("n1", "n3")));
  }

  @Test
  void onlyTheFailingRepetitionIsListedAndSkippedWaitsAreNot() {
    during(4);
    during(4);
    Entry write = during(4);
    line(EntryType.EVENT, new Actor.Nemesis(), "pace", Map.of("cutShortMillis", 3L));
    assertThat(steps(write, evidence()))
        .containsExactly("n1 was killed. Assay then ended the stretch early.", "n1 was restarted.");
  }
}
