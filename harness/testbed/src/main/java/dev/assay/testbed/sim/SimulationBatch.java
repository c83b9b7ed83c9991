package dev.assay.testbed.sim;

import dev.assay.batch.Capacity;
import dev.assay.batch.RunFindings;
import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.simulator.MemberChanges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Runs the simulator for a range of seeds, on all cores. */
public final class SimulationBatch {
  /** Protocol events that a batch should cover; missing ones are reported. */
  private static final List<String> WORTH_SEEING =
      List.of(
          "follower-active",
          "leader-established",
          "session-expired",
          "session-moved",
          "snapshot-installed",
          "snapshot-written",
          "sync-diff",
          "sync-snap",
          "sync-trunc",
          "torn-tail",
          "truncated");

  private static final String INSIDE = "inside: ";

  private SimulationBatch() {}

  /** One seed's result. {@code anomaly} names the violated guarantee or invariant, or is empty. */
  public record Seeded(
      long seed,
      boolean failed,
      Verdict verdict,
      String anomaly,
      String reason,
      long cpuNanos,
      long simulatedNanos,
      long acknowledged,
      SortedMap<String, Long> moments) {
    /** The anomaly as a prefix for the reason. An invariant's anomaly would repeat the reason. */
    public String heading() {
      return anomaly.startsWith(INSIDE) ? "the server violated an internal invariant" : anomaly;
    }
  }

  /** A batch's totals. Failures are in seed order; {@code cpuNanos} sums all threads. */
  public record Summary(
      long seeds,
      List<Seeded> failures,
      long unknown,
      long acknowledged,
      long simulatedNanos,
      long cpuNanos,
      SortedMap<String, Long> exercised) {
    public List<String> notExercised() {
      return Stream.concat(
              WORTH_SEEING.stream(),
              Stream.of("members-changed").filter(_ -> exercised.containsKey(MemberChanges.ASKED)))
          .filter(moment -> !exercised.containsKey(moment))
          .toList();
    }

    /** Mutates this summary's collections, which the result shares. */
    private Summary plus(Seeded done) {
      if (done.failed()) {
        failures.add(done);
      }
      done.moments().forEach((moment, times) -> exercised.merge(moment, times, Long::sum));
      return new Summary(
          seeds + 1,
          failures,
          unknown + (done.verdict() == Verdict.UNKNOWN ? 1 : 0),
          acknowledged + done.acknowledged(),
          simulatedNanos + done.simulatedNanos(),
          cpuNanos + done.cpuNanos(),
          exercised);
    }
  }

  /**
   * Runs {@code count} seeds and checks the server's invariants too. {@code draw} maps a seed to
   * its run, on many threads; {@code each} receives every result, in seed order.
   */
  public static Summary run(
      long from, long count, LongFunction<RunSpec> draw, Consumer<Seeded> each)
      throws InterruptedException {
    var sum = new AtomicReference<>(new Summary(0, new ArrayList<>(), 0, 0, 0, 0, new TreeMap<>()));
    Consumer<Seeded> add = each.andThen(done -> sum.updateAndGet(before -> before.plus(done)));
    Trials trials = new Trials(Capacity.ofMachine().simulations(), Trials.UNLIMITED);
    try {
      trials.first(count, at -> timed(draw.apply(from + at)), _ -> false, add);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return Objects.requireNonNull(sum.get());
  }

  private static Seeded timed(RunSpec spec) {
    long before = Trials.cpuNanos();
    return seeded(Simulation.run(spec), Trials.cpuNanos() - before);
  }

  /** Removes node names and numbers, so that messages of different runs compare equal. */
  private static String inGeneral(String sentence) {
    return sentence.replaceAll("\\b(n|0x)?[0-9a-f]*[0-9][0-9a-f]*\\b", "…");
  }

  public static Seeded seeded(Simulation.Result result) {
    return seeded(result, 0);
  }

  private static Seeded seeded(Simulation.Result result, long cpuNanos) {
    List<Guarantee> broken = RunFindings.violations(result.judgement());
    String anomaly = "";
    String reason = result.judgement().reason();
    if (!broken.isEmpty()) {
      anomaly = RunFindings.classOf(broken.getFirst());
      reason = broken.getFirst().reason();
    } else if (!result.invariants().isEmpty()) {
      reason = result.invariants().getFirst();
      anomaly = INSIDE + inGeneral(reason);
    }
    return new Seeded(
        result.spec().seed(),
        !anomaly.isEmpty(),
        result.judgement().verdict(),
        anomaly,
        reason,
        cpuNanos,
        result.simulatedNanos(),
        result.judgement().operationsInAll().ok(),
        result.moments());
  }
}
