package dev.assay.core.runner;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Traffic;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Producer;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.core.spi.Driver;
import dev.assay.core.steer.CueWaits;
import dev.assay.core.steer.Steering;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Pace;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Produces {@linkplain Stretch stretches}, one after another. They are drawn until only the {@link
 * CalmStretch} fits into the run. Those of a given plan run once, or are repeated until the time
 * limit if the plan has nothing else. Confined to the driver.
 */
final class StretchProducer implements Producer {
  private static final long MILLI = 1_000_000;

  /** Bounds run.json and the report; a longer run continues with its timed plan. */
  private static final int MOST_FAULTS = 5_000;

  /** A run that has no time for this many elections follows its timed plan instead. */
  private static final int LEAST_ELECTIONS = 8;

  private static final Condition SETTLED =
      (scene, met) -> scene.steering().await(() -> CueWaits.recover(scene.steering(), false), met);

  private final ClusterView view;
  private final Driver driver;
  private final Steering steering;
  private final Steering.Limits limits;
  private final Pace election;
  private final CalmStretch calm;
  private final List<Stretch> given;
  private final Stretch.@Nullable Source source;
  private final Pace restart = new Pace(0);
  private final Set<String> proven = new TreeSet<>();
  private final List<PlannedFault> taken = new ArrayList<>();
  private final int firstId;
  private int stretches;
  private long beganNanos = -1;
  private boolean finished;

  /** Produces the stretches that are {@code given} or, if there are none, those of the source. */
  StretchProducer(
      ClusterView view,
      Steering steering,
      CalmStretch calm,
      List<Stretch> given,
      Stretch.@Nullable Source source,
      int firstId) {
    this.view = view;
    this.driver = view.driver();
    this.steering = steering;
    this.limits = steering.limits();
    this.election = steering.elections().pace();
    this.calm = calm;
    this.given = given;
    this.source = given.isEmpty() ? source : null;
    this.firstId = firstId;
  }

  static Steering.Limits limits(RunnerSettings settings, boolean drawn) {
    long failover = settings.failoverMillis() * MILLI;
    long claimed = failover > 0 ? failover : settings.recoveryNanos();
    long election =
        drawn ? Math.min(claimed, settings.timeLimitNanos() / LEAST_ELECTIONS) : claimed;
    return new Steering.Limits(failover, settings.recoveryNanos(), election);
  }

  @Override
  public List<Step> next() {
    Traffic traffic = view.cluster().traffic().orElseThrow();
    if (beganNanos < 0) {
      beganNanos = driver.now();
      Condition observed =
          (_, met) ->
              traffic.start(error ->
                  driver.post(() -> {
                    steering.giveUp(error, false);
                    met.run();
                  }));
      return List.of(Step.await(observed, SETTLED));
    }
    if (finished) {
      return List.of();
    }
    if (source != null && stretches > 0 && steering.elections().count() == 0) {
      steering.giveUp(
          "no leader was elected within " + limits.electionNanos() / MILLI + " ms", false);
    }
    planEnd();
    boolean more =
        source != null
            ? steering.hasTime(election.nanos())
            : stretches < given.size()
                || (calm.plan().isEmpty() && elapsedNanos() < calm.limitNanos());
    finished = !more || !steering.obstacle().isEmpty() || taken.size() >= MOST_FAULTS;
    return finished
        ? List.of(Step.await((_, met) -> traffic.stop(() -> driver.post(met))))
        : nextStretch();
  }

  private List<Step> nextStretch() {
    Stretch stretch =
        source == null
            ? given.get(stretches % given.size())
            : source.draw(stretches + 1L, restart.nanos() > election.nanos());
    stretches++;
    steering.clients().distrustSweeps();
    List<Step> steps =
        new ArrayList<>(stretch.executed(elapsedNanos() / MILLI * MILLI, firstId + taken.size()));
    taken.addAll(new Plan(steps).stored());
    steps.add(Step.await(SETTLED));
    return steps;
  }

  /** The first stretches prove most kinds, which then need no time in the calm stretch. */
  private void planEnd() {
    if (source != null) {
      steering.endAt(
          beganNanos + Math.max(calm.limitNanos() / 4, calm.startNanos(proven, election.nanos())));
    }
  }

  void reported(Interpreter.Reported answer) {
    if (!answer.begins()) {
      if (answer.fault().definition().has(FaultKind.Trait.RESTARTS) && view.reach().hasQuorum()) {
        restart.add(answer.tookNanos());
      }
      if (answer.fault().changesMembersInStretch()) {
        joined(answer.report());
      }
    } else if (answer.report().proven()) {
      proven.add(answer.fault().kind());
      planEnd();
    } else if (answer.report().bypassed()) {
      steering.giveUp("the nodes bypass the links that Assay can cut", false);
    }
  }

  /** Further faults would hit a cluster of unknown members. */
  private void joined(FaultReport heal) {
    steering.membersChanged();
    if (heal.applied() && !heal.proven()) {
      steering.giveUp(String.join(" and ", heal.nodes()) + " did not join again", true);
    }
  }

  /** Whether a stretch has run to its end. */
  boolean isPastFirst() {
    return stretches > 1;
  }

  private long elapsedNanos() {
    return driver.now() - beganNanos;
  }

  /** The faults of the stretches that were begun, in a form that repeats them. */
  List<PlannedFault> taken() {
    return List.copyOf(taken);
  }

  /** The timed faults that remain, if they start now. */
  List<PlannedFault> rest() {
    return source != null && steering.elections().count() > 0
        ? calm.from(elapsedNanos(), proven, election.nanos())
        : calm.movedTo(elapsedNanos());
  }

  /** The value of the {@link Events#PACE} event. */
  Map<String, Object> summary() {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("stretches", (long) stretches);
    value.put("millis", beganNanos < 0 ? 0 : elapsedNanos() / MILLI);
    value.put("elections", (long) steering.elections().count());
    value.put("electionMillis", election.measured() ? election.nanos() / MILLI : -1);
    value.put("restartMillis", restart.measured() ? restart.nanos() / MILLI : -1);
    value.put("obstacle", steering.obstacle());
    value.put("stuck", steering.isStuck());
    value.put("cutShortMillis", Math.ceilDiv(steering.cutShortNanos(), MILLI));
    return value;
  }
}
