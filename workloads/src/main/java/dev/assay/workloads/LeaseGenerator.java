package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.plan.Amid;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.NemesisEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Uses locks or elections as applications do, with all times drawn relative to the lease. Each
 * client idles, waits for its lock, holds it, and releases it.
 *
 * <ul>
 *   <li>Most holds are brief, and some last several leases. A fault makes most holders stay until
 *       after its heal, because only a hold that spans a fault can suffer from it. All stay if it
 *       is {@linkplain Amid aimed} at a holder.
 *   <li>The first hold after a fault mostly outlasts a lease. Its grant may rest on state that the
 *       fault has left behind, and that expires within a lease. So does the first hold of a user's
 *       library, which shows that it renews before any fault can excuse a loss.
 *   <li>A holder whose lock has been granted to a rival stays until it reports the loss, or has had
 *       to. Otherwise its last claims would all have an excuse.
 *   <li>A client releases after every hold, even a lost one, and after a request with an unknown
 *       outcome. It repeats that until it has an answer, so that any lock that stays taken is the
 *       library's doing.
 *   <li>In the final phase, every client must get its lock once more, and none gives up. The
 *       holders of a semaphore stay until all its permits have been held at once. Readers alone
 *       test no exclusion, so all clients ask to write until their lock has had a writer. If a
 *       user's library has not yet kept a lease for long, holders stay until one has.
 * </ul>
 *
 * @param lives by slot
 */
record LeaseGenerator(Dice dice, Setting setting, long nextItem, Map<Integer, Life> lives, Run run)
    implements Generator {
  /** The field of a request that limits its wait, after which it may fail as held. */
  static final String PATIENCE = "patienceMillis";

  private static final long MILLI = 1_000_000;

  private static final long HURRIED_POLL_NANOS = 20 * MILLI;

  /** Faults do not prolong a hold beyond this many leases. */
  private static final int MOST_LEASES = 8;

  enum Use {
    LOCK,
    ELECTION,
    SEMAPHORE,
    READ_WRITE
  }

  /** What the clients use: this many locks or elections, each for this many holders. */
  record Setting(Use use, int clients, int locks, int permits, Pace pace) {
    /** Rivals have adjacent slots, because those are pinned to different nodes. */
    int lockOf(int slot) {
      return slot * locks / clients;
    }

    boolean election() {
      return use == Use.ELECTION;
    }

    Set<Integer> allLocks() {
      return IntStream.range(0, locks).boxed().collect(Collectors.toUnmodifiableSet());
    }
  }

  /**
   * The state of the run.
   *
   * @param calmNanos when the last fault ends or ended, or else when the run began; -1 before that
   * @param progressNanos when the final phase began or last saw a grant; -1 before that phase
   * @param disturbed the locks that have not been granted since the start, or a fault's beginning
   *     or end
   * @param unfilled the locks of which the final phase has not yet seen all permits held
   * @param unwritten the locks that have been granted only to readers, if at all
   * @param renewed whether the clients need no longer show that they renew their leases
   */
  record Run(
      long calmNanos,
      long progressNanos,
      Set<Integer> disturbed,
      Set<Integer> unfilled,
      Set<Integer> unwritten,
      boolean renewed) {
    Run progressing(long now, Set<Integer> stillUnfilled) {
      return new Run(calmNanos, now, disturbed, stillUnfilled, unwritten, renewed);
    }

    Run calmFrom(long nanos, Set<Integer> nowDisturbed) {
      return new Run(nanos, progressNanos, nowDisturbed, unfilled, unwritten, renewed);
    }

    Run granting(int lock) {
      return calmFrom(calmNanos, without(disturbed, lock));
    }

    Run written(int lock) {
      return new Run(
          calmNanos, progressNanos, disturbed, unfilled, without(unwritten, lock), renewed);
    }

    Run renewing() {
      return new Run(calmNanos, progressNanos, disturbed, unfilled, unwritten, true);
    }

    private static Set<Integer> without(Set<Integer> locks, int lock) {
      return locks.stream().filter(it -> it != lock).collect(Collectors.toUnmodifiableSet());
    }

    boolean needsWriter(int lock) {
      return finishing() && unwritten.contains(lock);
    }

    boolean finishing() {
      return progressNanos >= 0;
    }
  }

  enum Phase {
    IDLE,
    /** A candidate that does not lead. A client that waits for a lock is idle between attempts. */
    STANDING,
    HOLDING,
    RELEASING,
    /** As {@link #RELEASING}, after a client's hold in the final phase. */
    LEAVING,
    DONE
  }

  /**
   * One client's state.
   *
   * @param dueNanos the time of its next operation
   * @param untilNanos when it ends its candidacy or hold; in a release, when it began that
   */
  record Life(Phase phase, long dueNanos, long untilNanos, Claim claim) {
    static final Life NEW = new Life(Phase.IDLE, 0, 0, new Claim(0, false, Nil.NIL, null, 0, 0));

    Life due(long nanos) {
      return new Life(phase, nanos, untilNanos, claim);
    }

    Life in(Phase next, long due, long until) {
      return new Life(next, due, until, claim);
    }

    /** A holder lets go, unless it has yet to notice a loss, and an idle client asks at once. */
    Life hurried(long now) {
      return switch (phase) {
        case HOLDING -> now < claim.stayNanos ? this : in(phase, now, now);
        case IDLE, STANDING -> due(Math.min(dueNanos, now + HURRIED_POLL_NANOS));
        case RELEASING, LEAVING, DONE -> this;
      };
    }

    Life staying(long nanos) {
      long stay = Math.max(nanos, claim.stayNanos);
      return new Life(
          phase,
          dueNanos,
          Math.max(untilNanos, stay),
          new Claim(claim.owner, claim.shared, claim.token, claim.session, claim.sinceNanos, stay));
    }
  }

  /**
   * A request or a hold, with its token or epoch if that is known.
   *
   * @param stayNanos until when the hold lasts even in the final phase
   */
  record Claim(
      long owner,
      boolean shared,
      Object token,
      @Nullable String session,
      long sinceNanos,
      long stayNanos) {}

  static Generator of(Seed seed, Setting setting) {
    Set<Integer> unwritten = setting.use == Use.READ_WRITE ? setting.allLocks() : Set.of();
    boolean builtIn = setting.pace.claims().builtIn();
    Run run =
        new Run(-1, -1, builtIn ? Set.of() : setting.allLocks(), Set.of(), unwritten, builtIn);
    return new LeaseGenerator(new Dice(seed), setting, 0, Map.of(), run);
  }

  private Life life(int slot) {
    return lives.getOrDefault(slot, Life.NEW);
  }

  private long leases(RandomGenerator random, double least, double most) {
    return setting.pace.leases(random, least, most);
  }

  private long deadlineNanos() {
    return setting.pace.deadlineNanos();
  }

  @Override
  public Next next(Context context) {
    long now = context.nowNanos();
    long retry =
        run.finishing() ? run.progressNanos + deadlineNanos() + Pace.SLACK_NANOS : Long.MAX_VALUE;
    if (now >= retry
        || IntStream.range(0, context.slots()).allMatch(it -> life(it).phase == Phase.DONE)) {
      return new Next.Exhausted();
    }
    for (int process : context.free()) {
      int slot = process % context.slots();
      Life life = life(slot);
      if (life.phase != Phase.DONE && life.dueNanos <= now) {
        return emit(process, slot, life, now);
      }
      retry = life.phase == Phase.DONE ? retry : Math.min(retry, life.dueNanos);
    }
    return new Next.Pending(retry, this);
  }

  private Next emit(int process, int slot, Life before, long now) {
    Life life = before;
    int lock = setting.lockOf(slot);
    if (life.phase == Phase.IDLE) {
      boolean shared =
          setting.use == Use.READ_WRITE
              && !run.needsWriter(lock)
              && dice.next().random().nextInt(5) < 3;
      life = new Life(Phase.IDLE, now, now, new Claim(nextItem, shared, Nil.NIL, null, now, 0));
    } else if (life.phase == Phase.HOLDING
        && now >= life.claim.stayNanos
        && (run.finishing() ? !run.unfilled.contains(lock) : now >= life.untilNanos)) {
      boolean last = run.finishing() && !run.needsWriter(lock);
      life = life.in(last ? Phase.LEAVING : Phase.RELEASING, now, now);
    } else if (life.phase == Phase.STANDING && now >= life.untilNanos && !run.finishing()) {
      life = life.in(Phase.RELEASING, now, now);
    }
    String key = (setting.election() ? "e" : "l") + lock;
    Operation operation = setting.election() ? ofElection(key, life, now) : ofLock(key, life);
    Run begun = run.calmNanos < 0 ? run.calmFrom(now, run.disturbed) : run;
    var after =
        new LeaseGenerator(dice.next(), setting, nextItem + 1, Maps.with(lives, slot, life), begun);
    return new Next.Emit(operation, process, now, after);
  }

  private Operation ofLock(String key, Life life) {
    Claim claim = life.claim;
    return switch (life.phase) {
      case IDLE -> new Operation(LockWorkload.ACQUIRE, key, request(claim));
      case HOLDING ->
          new Operation(
              LockWorkload.ALIVE,
              key,
              Maps.fields(LockWorkload.TOKEN, claim.token, LockWorkload.ITEM, nextItem));
      default ->
          new Operation(
              LockWorkload.RELEASE,
              key,
              Maps.fields(LockWorkload.TOKEN, claim.token, LockWorkload.ITEM, claim.owner));
    };
  }

  private Map<String, Object> request(Claim claim) {
    Map<String, Object> value =
        Maps.fields(LockWorkload.ITEM, claim.owner, PATIENCE, patienceMillis(Long.MAX_VALUE));
    if (setting.use == Use.SEMAPHORE) {
      value.put(LockStates.PERMITS, (long) setting.permits);
    } else if (setting.use == Use.READ_WRITE) {
      value.put(LockStates.SHARED, claim.shared);
    }
    return value;
  }

  private Operation ofElection(String key, Life life, long now) {
    Map<String, Object> value = Maps.fields(ElectionWorkload.CANDIDATE, life.claim.owner);
    if (life.phase == Phase.IDLE) {
      return new Operation(ElectionWorkload.CAMPAIGN, key, value);
    }
    if (life.phase == Phase.STANDING) {
      value.put(PATIENCE, patienceMillis(life.untilNanos - now));
      return new Operation(ElectionWorkload.LEAD, key, value);
    }
    value.put(ElectionWorkload.EPOCH, life.claim.token instanceof Long epoch ? epoch : -1L);
    if (life.phase != Phase.HOLDING) {
      return new Operation(ElectionWorkload.RESIGN, key, value);
    }
    value.put(ElectionWorkload.ITEM, nextItem);
    return new Operation(ElectionWorkload.ALIVE, key, value);
  }

  private long patienceMillis(long mostNanos) {
    long nanos =
        run.finishing()
            ? deadlineNanos() + Pace.SLACK_NANOS
            : Math.min(mostNanos, wait(dice.random()));
    return Math.max(1, nanos / MILLI);
  }

  /** How long a client waits before it gives up. */
  private long wait(RandomGenerator random) {
    return switch (random.nextInt(4)) {
      case 0 -> leases(random, 0.01, 0.2);
      case 1 -> leases(random, 0.2, 1.5);
      default -> leases(random, 3, MOST_LEASES);
    };
  }

  @Override
  public Generator update(Context context, Entry entry) {
    long now = context.nowNanos();
    if (entry.actor() instanceof Actor.Client(int process, _)) {
      int slot = process % context.slots();
      return entry.type() == EntryType.INVOKE ? with(lives, run) : completed(slot, entry, now);
    }
    int ended = LockStates.endedClient(entry);
    if (ended >= 0) {
      return with(Maps.with(lives, ended, Life.NEW), run);
    }
    if (entry.f().equals(Events.PHASE)) {
      Map<Integer, Life> hurried = new TreeMap<>(lives);
      hurried.replaceAll((_, life) -> life.due(now));
      return with(hurried, run.progressing(now, unfilled(setting.allLocks(), lives)));
    }
    if (entry.f().equals(Generators.TURNOVER) && entry.value() instanceof Long round) {
      Set<Integer> lock = Set.of((int) (round % setting.locks));
      return with(changed(lock, life -> life.hurried(now)), run);
    }
    return disturbed(entry, now);
  }

  /** The lives, of which those at these locks have changed. */
  private Map<Integer, Life> changed(Set<Integer> locks, UnaryOperator<Life> change) {
    Map<Integer, Life> all = new TreeMap<>(lives);
    all.replaceAll(
        (slot, life) -> locks.contains(setting.lockOf(slot)) ? change.apply(life) : life);
    return all;
  }

  /** Takes an entry of the nemesis. */
  private Generator disturbed(Entry entry, long now) {
    Map<?, ?> fields = Events.fields(entry);
    long lasts = fields.get("durationMillis") instanceof Long millis ? millis * MILLI : 0;
    boolean begins = NemesisEntry.of(entry) == NemesisEntry.INJECTING;
    long heal = begins ? now + lasts : now;
    Set<Integer> locks = locksHit(entry);
    RandomGenerator random = dice.random();
    UnaryOperator<Life> change =
        Amid.needsHolder(entry)
            ? life -> staying(life, begins, now)
            : life -> begins ? outlasting(life, heal, random) : life;
    Set<Integer> disturbed = new TreeSet<>(run.disturbed);
    disturbed.addAll(locks);
    return with(changed(locks, change), run.calmFrom(Math.max(run.calmNanos, heal), disturbed));
  }

  /** A fault that is aimed at one client leaves the other locks free for further situations. */
  private Set<Integer> locksHit(Entry entry) {
    List<Integer> clients = FaultFields.clients(Events.fields(entry));
    if (!clients.isEmpty() && Events.fields(entry).containsKey(Amid.NAME)) {
      return clients.stream().map(setting::lockOf).collect(Collectors.toUnmodifiableSet());
    }
    // The invocation has named them.
    boolean answer = entry.type() != EntryType.INVOKE;
    return answer && FaultKind.of(entry.f()).filter(FaultKind::hitsClient).isPresent()
        ? Set.of()
        : setting.allLocks();
  }

  /** Those of some locks that have fewer holders than permits. */
  private Set<Integer> unfilled(Set<Integer> locks, Map<Integer, Life> clients) {
    return locks.stream()
        .filter(lock ->
            clients.entrySet().stream()
                    .filter(it -> setting.lockOf(it.getKey()) == lock)
                    .filter(it -> it.getValue().phase == Phase.HOLDING)
                    .count()
                < setting.permits)
        .collect(Collectors.toUnmodifiableSet());
  }

  private Generator completed(int slot, Entry entry, long now) {
    Life life = after(life(slot), entry, now);
    int lock = setting.lockOf(slot);
    boolean granted = life.phase == Phase.HOLDING && life(slot).phase != Phase.HOLDING;
    Run next =
        run.finishing() && granted
            ? run.progressing(now, unfilled(run.unfilled, Maps.with(lives, slot, life)))
            : run;
    if (granted && !life.claim.shared) {
      next = next.written(lock);
    }
    if (granted && run.disturbed.contains(lock)) {
      RandomGenerator random = dice.next().next().random();
      long until = random.nextInt(4) > 0 ? now + leases(random, 1.3, 3) : life.untilNanos;
      life = life.in(Phase.HOLDING, life.dueNanos, until);
      next = next.granting(lock);
    }
    if (granted && run.finishing() && !run.renewed) {
      life = life.staying(now + setting.pace.leaseNanos() * 7 / 4);
      next = next.progressing(life.claim.stayNanos, next.unfilled);
    }
    Map<Integer, Life> all = Maps.with(granted ? overtaken(lock, life, now) : lives, slot, life);
    return with(all, showsRenewal(life(slot), life, entry) ? next.renewing() : next);
  }

  private boolean showsRenewal(Life before, Life after, Entry entry) {
    return before.phase == Phase.HOLDING
        && after.phase == Phase.HOLDING
        && entry.type() == EntryType.OK
        && before.dueNanos > before.claim.sinceNanos + setting.pace.leaseNanos() * 3 / 2;
  }

  /** The lives, in which the oldest holders for which a new one leaves no room stay. */
  private Map<Integer, Life> overtaken(int lock, Life granted, long now) {
    long noticed = setting.pace.noticedNanos();
    Map<Integer, Life> all = new TreeMap<>(lives);
    lives.keySet().stream()
        .filter(slot -> noticed > 0 && setting.lockOf(slot) == lock)
        .filter(slot -> life(slot).phase == Phase.HOLDING)
        .filter(slot -> !life(slot).claim.shared || !granted.claim.shared)
        .sorted(
            Comparator.comparingLong((Integer slot) -> -life(slot).claim.sinceNanos)
                .thenComparing(slot -> slot))
        .skip(setting.permits - 1L)
        .forEach(slot -> all.put(slot, life(slot).staying(Math.max(now, run.calmNanos) + noticed)));
    return all;
  }

  private Generator with(Map<Integer, Life> others, Run next) {
    return new LeaseGenerator(dice.next(), setting, nextItem, others, next);
  }

  /** A holder stays until the heal of a fault that is aimed at holders, and for a lease more. */
  private Life staying(Life life, boolean begins, long now) {
    if (life.phase != Phase.HOLDING) {
      return life;
    }
    boolean overtaken = life.claim.stayNanos > 0;
    long after = Math.max(setting.pace.leaseNanos(), overtaken ? setting.pace.noticedNanos() : 0);
    long until = begins ? Long.MAX_VALUE : Math.min(life.untilNanos, now + after);
    return life.in(Phase.HOLDING, life.dueNanos, until);
  }

  private Life outlasting(Life life, long healNanos, RandomGenerator random) {
    long latest = life.claim.sinceNanos + MOST_LEASES * setting.pace.leaseNanos();
    long until = Math.min(latest, healNanos + leases(random, 0, 2.5));
    return life.phase == Phase.HOLDING && random.nextInt(4) > 0
        ? life.in(Phase.HOLDING, life.dueNanos, Math.max(life.untilNanos, until))
        : life;
  }

  /** A client's state after one of its completions or notices. */
  private Life after(Life life, Entry entry, long now) {
    RandomGenerator random = dice.random();
    long soon = now + setting.pace.poll(random);
    boolean ok = entry.type() == EntryType.OK;
    boolean lost =
        LockStates.showsLoss(entry, life.claim.session)
            || ElectionWorkload.GONE.equals(entry.error());
    if (lost && (life.phase == Phase.STANDING || life.phase == Phase.HOLDING)) {
      return life.in(Phase.RELEASING, random.nextBoolean() ? now : soon, now);
    }
    if (entry.type() == EntryType.EVENT) {
      return life;
    }
    return switch (life.phase) {
      case IDLE -> ok ? granted(life, entry, now) : refused(life, entry, now, soon);
      case STANDING ->
          ok && entry.f().equals(ElectionWorkload.LEAD)
              ? granted(life, entry, now)
              : life.due(soon);
      case HOLDING ->
          life.due(run.unfilled.isEmpty() ? Math.min(soon, Math.max(now, life.untilNanos)) : soon);
      case RELEASING, LEAVING -> released(life, entry, now, soon);
      case DONE -> life;
    };
  }

  private Life refused(Life life, Entry entry, long now, long soon) {
    if (entry.type() == EntryType.INFO) {
      return life.in(Phase.RELEASING, now, now);
    }
    RandomGenerator random = dice.next().random();
    return life.due(random.nextInt(40) == 0 ? now + idle(random) : soon);
  }

  private Life granted(Life life, Entry entry, long now) {
    RandomGenerator random = dice.next().random();
    String field = setting.election() ? ElectionWorkload.EPOCH : LockWorkload.TOKEN;
    Object token = Events.fields(entry).get(field) instanceof Long number ? number : Nil.NIL;
    Claim claim = new Claim(life.claim.owner, life.claim.shared, token, entry.session(), now, 0);
    if (entry.f().equals(ElectionWorkload.CAMPAIGN)) {
      // Half of the candidates never give up, as an application's do not.
      long until = random.nextBoolean() ? Long.MAX_VALUE : now + wait(random);
      return new Life(Phase.STANDING, now, until, claim);
    }
    return new Life(Phase.HOLDING, now, now + hold(random, now), claim);
  }

  /** The longest holds grow with the time since the last fault. */
  private long hold(RandomGenerator random, long now) {
    long calm = now - run.calmNanos;
    int percent = random.nextInt(100);
    if (percent < 2 && calm > MOST_LEASES * setting.pace.leaseNanos()) {
      return random.nextLong(calm / 4, calm / 2);
    }
    if (percent < 16) {
      return percent < 8 ? leases(random, 1.5, 3.5) : leases(random, 0.3, 1.5);
    }
    return random.nextBoolean() ? 1 : leases(random, 0, 0.15);
  }

  /** An idle time of several leases tests a session that has nothing to do. */
  private long idle(RandomGenerator random) {
    if (run.finishing()) {
      return 0;
    }
    int percent = random.nextInt(100);
    return percent < 5 ? leases(random, 1, 3) : percent < 60 ? leases(random, 0, 0.15) : 0;
  }

  private Life released(Life life, Entry entry, long now, long soon) {
    boolean answered =
        entry.type() == EntryType.OK
            || Boolean.TRUE.equals(entry.answered())
            || Habit.CANCELLED.equals(entry.error());
    if (!answered && now < Math.max(life.untilNanos, run.calmNanos) + deadlineNanos()) {
      return life.due(soon);
    }
    return life.phase == Phase.LEAVING
        ? life.in(Phase.DONE, now, now)
        : life.in(Phase.IDLE, now + idle(dice.next().random()), now);
  }
}
