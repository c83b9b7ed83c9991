package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Events;
import dev.assay.cluster.client.ClientFaults;
import dev.assay.cluster.disk.WipeAndRollbackFaults;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.nemesis.FaultKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every two kinds of fault meet on a node or its links. Each begins first once, and each ends first
 * once. Whatever they did, nothing of it is left. {@code -Dassay.meetings=10}: so many times in all
 * four orders; {@code -Dassay.seed=N} repeats a run, as far as threads let it; {@code
 * -Dassay.kinds=kill,pause} picks a pair, and {@code -Dassay.stories=true} tells what happened.
 */
class FaultPairsTest {
  /**
   * All that a cluster does to nodes and to the proxy. A client changes the ring, and the proxy has
   * no UDP. Only virtual time holds a thread, and these nodes have no connections that could die
   * and no maintenance actions. The faults of clients meet in {@code ClientFaultsIT}.
   */
  private static final List<ActionKind> KINDS =
      FaultKinds.actions().stream()
          .filter(kind -> kind != ActionKind.ACTION)
          .filter(kind -> kind != ActionKind.RING_CHANGE && kind != ActionKind.DATAGRAMS)
          .filter(kind -> kind != ActionKind.HOLD_THREAD && kind != ActionKind.DEAD_CONNECTION)
          .filter(kind ->
              kind != ActionKind.LATE_REQUEST && !WipeAndRollbackFaults.KINDS.contains(kind))
          .filter(kind -> !ClientFaults.KINDS.contains(kind))
          .toList();

  /** More would saturate the scheduler of virtual threads, which does not promise fairness. */
  private static final int AT_ONCE = 8;

  @TempDir Path folder;

  private record Pair(ActionKind one, ActionKind other, boolean sameOrder, long seed) {}

  private static List<Pair> pairs(SplittableRandom dice) {
    List<Pair> pairs = new ArrayList<>();
    int rounds = Integer.getInteger("assay.meetings", 0);
    for (int round = 0; round < Math.max(1, rounds); round++) {
      for (ActionKind one : KINDS) {
        for (ActionKind other : KINDS.subList(KINDS.indexOf(one), KINDS.size())) {
          boolean sameOrder = dice.nextBoolean();
          for (boolean same : rounds > 0 ? List.of(true, false) : List.of(sameOrder)) {
            pairs.add(new Pair(one, other, same, dice.nextLong()));
            pairs.add(new Pair(other, one, same, dice.nextLong()));
          }
        }
      }
    }
    String only = System.getProperty("assay.kinds", "");
    pairs.removeIf(pair -> !only.isEmpty() && !only.equals(pair.one() + "," + pair.other()));
    return pairs;
  }

  private String met(int number, Pair pair) throws IOException, InterruptedException {
    Path own = Files.createDirectories(folder.resolve(Integer.toString(number)));
    try (Meeting meeting = new Meeting(own, new SplittableRandom(pair.seed()))) {
      List<String> wrong = meeting.of(pair.one(), pair.other(), pair.sameOrder());
      if (Boolean.getBoolean("assay.stories")) {
        System.out.println(pair + "\n    " + String.join("\n    ", meeting.story()));
      }
      return wrong.isEmpty()
          ? ""
          : "%s%n  %s%n    %s"
              .formatted(pair, String.join("; ", wrong), String.join("\n    ", meeting.story()));
    }
  }

  @Test
  void damageThatCannotBeRestoredIsAHarnessFailure() throws IOException, InterruptedException {
    SplittableRandom dice = new SplittableRandom(Long.getLong("assay.seed", 1));
    try (Meeting meeting = new Meeting(folder, dice, ServingNode.Manner.REFUSES)) {
      Evidence healed = meeting.goesOnBehindACut();
      assertThat(healed.proven()).isFalse();
      assertThat(healed.proof()).contains("n1 has written to the damaged file");
      assertThat(healed.details()).containsEntry(Events.HARNESS_FAILED, true);
      assertThat(meeting.unprovoked()).isEmpty();
    }
  }

  @Test
  void aProcessThatExitsLateAfterAnOomKillIsReplaced() throws IOException, InterruptedException {
    try (Meeting meeting = new Meeting(folder, new SplittableRandom(1))) {
      assertThat(meeting.exitsLateAfterAnOomKill()).isEmpty();
    }
  }

  @Test
  void aProcessThatExitsLateAfterAStopDuringADiskFaultIsReplaced()
      throws IOException, InterruptedException {
    try (Meeting meeting = new Meeting(folder, new SplittableRandom(1))) {
      assertThat(meeting.exitsLateAfterAStop()).isEmpty();
    }
  }

  @Test
  @Tag("runs")
  @Tag("slow")
  void anyTwoFaultsOnOneNodeHealCompletely() throws InterruptedException, ExecutionException {
    long seed = Long.getLong("assay.seed", System.nanoTime());
    System.out.println("meetings of seed " + seed);
    Semaphore free = new Semaphore(AT_ONCE);
    List<String> wrong = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<String>> met = new ArrayList<>();
      for (Pair pair : pairs(new SplittableRandom(seed))) {
        int number = met.size();
        met.add(
            threads.submit(() -> {
              free.acquire();
              try {
                return met(number, pair);
              } finally {
                free.release();
              }
            }));
      }
      for (Future<String> each : met) {
        wrong.add(each.get());
      }
      System.out.println(wrong.size() + " meetings");
    }
    wrong.removeIf(String::isEmpty);
    assertThat(wrong).as("seed %d", seed).isEmpty();
  }
}
