package dev.assay.core.steer;

import dev.assay.core.fault.Traffic;
import dev.assay.core.spi.Driver;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Elections;
import dev.assay.history.fault.FaultKind;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that cues share while stretches run. It tests the current cue, and gives the clients
 * their turn, every few milliseconds and at once after an election or a fault.
 */
public final class Steering {
  static final long MILLI = 1_000_000;
  private static final long LOOK_NANOS = 2 * MILLI;
  private static final long RESTING_LOOK_NANOS = 500 * MILLI;

  final ClusterView view;
  final Driver driver;
  final Traffic traffic;
  final Elections elections;
  final ClientSteering clients;
  final NodeEvents events;
  final Limits limits;
  final Consumer<Boolean> stalled;

  /** The leader of a system that claims no failover, once a wait for a successor has failed. */
  @Nullable String fixedLeader;

  /** The duration of the first election, and the messages' present travel time. */
  long firstElectionNanos;

  long lagNanos;

  /** Whether the event that the next fault aims at did not come. */
  boolean skipsNext;

  /**
   * Until this time, a new member may lack its vote; and whether a majority has stalled before it.
   */
  long votesDueNanos = Long.MIN_VALUE;

  boolean lacksVotes;

  private Stage stage = new Stage(_ -> {}, () -> {}, _ -> false);
  private BooleanSupplier awaited = () -> false;
  private Runnable then = () -> {};
  private BooleanSupplier timeIsUp = () -> false;
  private long lookNanos = LOOK_NANOS;
  private long changedNanos;
  private long endNanos = Long.MAX_VALUE;
  private long cutShortNanos = Long.MAX_VALUE;
  private String obstacle = "";
  private boolean stuck;
  private boolean advancing;
  private boolean over;

  /**
   * The deadlines of cues.
   *
   * @param failoverNanos the claimed failover time; not positive if there is none
   * @param electionNanos the wait for a leader until an election has been measured
   */
  public record Limits(long failoverNanos, long recoveryNanos, long electionNanos) {}

  /**
   * The running clients: {@code giveUp} replaces the client of an operation, and {@code opening}
   * tests whether a slot's client is still starting.
   */
  public record Stage(Consumer<Long> giveUp, Runnable sendDue, IntPredicate opening) {}

  /** Tells {@code stalled} when a majority's stall under faults begins and ends. */
  public Steering(
      ClusterView view,
      Function<Elections, ClientSteering> clients,
      Limits limits,
      Consumer<Boolean> stalled) {
    this.view = view;
    this.driver = view.driver();
    this.traffic = view.cluster().traffic().orElseThrow();
    this.elections = new Elections(view, traffic, this::newLeader);
    this.clients = clients.apply(elections);
    this.events =
        new NodeEvents(view, elections, this.clients::operations, () -> driver.post(this::advance));
    this.limits = limits;
    this.stalled = stalled;
  }

  public ClientSteering clients() {
    return clients;
  }

  /** Lets the clients {@linkplain Backoff back off} during long waits. */
  public void backOff() {
    clients.backoff.enable();
  }

  public Limits limits() {
    return limits;
  }

  public Elections elections() {
    return elections;
  }

  public NodeEvents events() {
    return events;
  }

  /**
   * Must precede any cue that needs events. Those give the exact moments, so it looks less often.
   */
  public void observe() {
    lookNanos = 3 * LOOK_NANOS;
    clients.search();
    traffic.observe(activity -> !over && events.accept(activity));
  }

  public void start(Stage running) {
    stage = running;
    elections.start();
    view.listen(
        new ClusterView.Listener() {
          @Override
          public void actionsChanged() {
            events.stepCompleted();
            // An action may have moved the leadership.
            elections.askSoon(view.isRunning(FaultKind.ACTION) ? List.of() : view.voters());
            driver.post(Steering.this::advance);
          }

          @Override
          public void faultsChanged() {
            events.stepCompleted();
            if (view.voters().stream().anyMatch(view.reach()::isDead)) {
              clients.distrustSweeps();
            }
            changed();
          }
        });
    driver.post(this::tick);
  }

  /** Meets no further cue. */
  public void stop() {
    over = true;
    lag(0);
  }

  private void newLeader() {
    clients.elected();
    changed();
  }

  private void changed() {
    changedNanos = driver.now();
    driver.post(this::advance);
  }

  private void tick() {
    if (!over) {
      if (obstacle.isEmpty() && timeIsUp.getAsBoolean()) {
        giveUp("the search's time was up", false);
      }
      if (clients.backoff.takeQueries(driver.now())) {
        elections.poll();
      }
      clients.blocked.noteOpening(stage.opening, driver.now());
      clients.blocked.find(driver.now(), changedNanos, patienceNanos()).forEach(stage.giveUp);
      advance();
      driver.after(
          Math.clamp(clients.backoff.restNanos(driver.now()), lookNanos, RESTING_LOOK_NANOS),
          this::tick);
    }
  }

  /** Starts a wait, and runs {@code met} when the test that it returns has passed. */
  public void await(Supplier<BooleanSupplier> wait, Runnable met) {
    awaited = inTurn(List.of(wait));
    then = met;
    advance();
  }

  /** Clients get no turn between cues that are met at once, so these take effect together. */
  private void advance() {
    if (advancing || over) {
      return;
    }
    advancing = true;
    while (!over && awaited.getAsBoolean()) {
      awaited = () -> false;
      then.run();
    }
    advancing = false;
    stage.sendDue.run();
  }

  /** Starts each wait when the one before is over. The writes that a wait asked for end with it. */
  BooleanSupplier inTurn(List<Supplier<BooleanSupplier>> waits) {
    Iterator<Supplier<BooleanSupplier>> left = waits.iterator();
    BooleanSupplier[] current = {() -> true};
    return () -> {
      while (current[0].getAsBoolean()) {
        clients.wanted.tail(0);
        clients.backoff.end();
        clients.wanted.quota(0, driver.now());
        if (!left.hasNext()) {
          return true;
        }
        current[0] = left.next().get();
      }
      return false;
    };
  }

  /** Whether waits end at once: the stretch must end, or the event of a watch has occurred. */
  boolean isHurried() {
    return mustEnd() || events.hasOccurred();
  }

  /** Over when the condition holds, the time has passed, or waits end at once. */
  BooleanSupplier within(long nanos, BooleanSupplier condition) {
    long deadline = driver.now() + nanos;
    return () -> isHurried() || condition.getAsBoolean() || driver.now() >= deadline;
  }

  long electionNanos() {
    return elections.pace().nanos();
  }

  /** How long a serving cluster may plausibly take to answer. */
  long patienceNanos() {
    return Math.max(100 * MILLI, Math.max(electionNanos(), 4 * clients.blocked.latencyNanos()));
  }

  void lag(long nanos) {
    lagNanos = nanos;
    traffic.lag(nanos);
  }

  /** Notes that a member has joined. The system has its recovery time to give it a vote. */
  public void membersChanged() {
    votesDueNanos = driver.now() + limits.recoveryNanos();
  }

  /** From this time on, a stretch only heals its faults. */
  public void endAt(long nanos) {
    endNanos = nanos;
  }

  /** Asks every few milliseconds whether to {@link #giveUp} for lack of time. */
  public void endWhen(BooleanSupplier test) {
    timeIsUp = test;
  }

  /** Whether this much time is left. */
  public boolean hasTime(long nanos) {
    return driver.now() + nanos < endNanos;
  }

  /** Whether the current stretch must await no more cues, and inject no more faults. */
  public boolean mustEnd() {
    boolean must = !obstacle.isEmpty() || !hasTime(0);
    cutShortNanos = must ? Math.min(cutShortNanos, driver.now()) : Long.MAX_VALUE;
    return must;
  }

  /** Whether the fault that is due has missed its event. Only one fault gets that answer. */
  public boolean takeMiss() {
    boolean missed = skipsNext;
    skipsNext = false;
    return missed;
  }

  /** For how long the current stretch has been cut short. */
  public long cutShortNanos() {
    return Math.max(0, driver.now() - cutShortNanos);
  }

  /**
   * Ends the current stretch early, and allows no other.
   *
   * @param stuck whether a node has crashed, or the healed cluster does not serve
   */
  public void giveUp(String why, boolean stuck) {
    obstacle = obstacle.isEmpty() ? why : obstacle;
    this.stuck |= stuck;
  }

  /** Why the stretches end before their time; else empty. */
  public String obstacle() {
    return obstacle;
  }

  public boolean isStuck() {
    return stuck;
  }
}
