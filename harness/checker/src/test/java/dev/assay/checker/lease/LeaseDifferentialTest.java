package dev.assay.checker.lease;

import static dev.assay.checker.lease.RandomLeases.END;
import static dev.assay.checker.lease.RandomLeases.TICK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.lease.RandomLeases.Call;
import dev.assay.checker.lease.RandomLeases.Held;
import dev.assay.checker.lease.RandomLeases.Period;
import dev.assay.checker.play.Histories;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares the checks of leases with slow ones, which evaluate each rule at every moment. */
final class LeaseDifferentialTest {
  private static final long FIRST_SEED = Long.getLong("assay.seed", 0);
  private static final int HISTORIES = Histories.count(400);

  private static void compare(Checker checker, Function<RandomLeases, Verdict> slow) {
    int invalid = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      RandomLeases run = new RandomLeases(seed);
      Verdict expected = slow.apply(run);
      assertThat(run.history.check(checker).verdict()).as("seed %d", seed).isEqualTo(expected);
      invalid += expected == Verdict.INVALID ? 1 : 0;
    }
    assertThat(invalid).isBetween(HISTORIES / 8, HISTORIES * 7 / 8);
  }

  @Test
  void lockGrantedAgreesWithTheSlowChecker() {
    compare(
        new GrantChecker(),
        run -> stalls(run, "l0") || stalls(run, "l1") ? Verdict.INVALID : Verdict.VALID);
  }

  /** Half ticks visit each moment at which something happens, and each time between two. */
  private static boolean stalls(RandomLeases run, String key) {
    List<Call> waits =
        run.requests.stream()
            .filter(it -> it.key().equals(key) && !(it.ok() && it.until() - it.from() <= 1_000))
            .toList();
    long limit = run.claims.millis() + run.recovery;
    long since = -1;
    for (long now = 0; now <= END; now += TICK / 2) {
      // A request that ends with its grant, or at a fault, has still been open until then.
      if (since >= 0 && now - since > limit && isWanted(waits, now, 0)) {
        return true;
      }
      if (!isWanted(waits, now, Math.max(1_000, run.claims.millis())) || !isFree(run, key, now)) {
        since = -1;
      } else if (since < 0) {
        since = now - now % TICK;
      }
    }
    return false;
  }

  private static boolean isWanted(List<Call> waits, long now, long gap) {
    return waits.stream()
        .filter(one -> one.from() <= now && now <= one.until() + gap)
        .anyMatch(one ->
            waits.stream().anyMatch(two -> now <= two.until() && two.from() <= one.until() + gap));
  }

  private static boolean isFree(RandomLeases run, String key, long now) {
    return run.troubles.stream().noneMatch(it -> it.has(now))
        && !run.exits.contains(now)
        && run.holds.stream()
            .filter(it -> it.grant().key().equals(key))
            .noneMatch(it -> it.grant().until() <= now && now <= it.until());
  }

  @Test
  void theHandoverAgreesWithTheSlowChecker() {
    int late = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      RandomLeases run = new RandomLeases(seed, TICK * (1 + seed % 4));
      boolean stalls = stalls(run, "l0") || stalls(run, "l1");
      boolean slow = !stalls && (isLate(run, "l0") || isLate(run, "l1"));
      assertThat(run.history.check(new GrantChecker()).anomaly().equals("late-grant"))
          .as("seed %d", seed)
          .isEqualTo(slow);
      late += slow ? 1 : 0;
    }
    assertThat(late).isBetween(HISTORIES / 20, HISTORIES * 7 / 8);
  }

  private static boolean isLate(RandomLeases run, String key) {
    long since = -1;
    for (long now = 0; now <= END; now += TICK / 2) {
      if (since >= 0 && now - since > run.claims.handoverMillis() && now % TICK == 0) {
        return true;
      }
      if (!awaitsHandover(run, key, now)) {
        since = -1;
      } else if (since < 0) {
        since = now - now % TICK;
      }
    }
    return false;
  }

  private static boolean awaitsHandover(RandomLeases run, String key, long now) {
    long lease = run.claims.millis();
    long deadline = lease + run.recovery;
    return isFree(run, key, now)
        && run.requests.stream()
            .anyMatch(it -> it.key().equals(key) && it.from() <= now && now <= it.until())
        && run.holds.stream()
            .anyMatch(it ->
                it.grant().key().equals(key)
                    && it.end() == LockStates.End.RELEASED
                    && it.until() < now)
        && run.doubts.stream()
            .noneMatch(it -> it.key().equals(key) && it.from() <= now && now <= it.until() + lease)
        && run.troubles.stream().noneMatch(it -> it.from() <= now && now <= it.until() + deadline)
        && run.exits.stream().noneMatch(it -> it <= now && now <= it + deadline);
  }

  @Test
  void leaseKeptAgreesWithTheSlowChecker() {
    compare(new LeaseKeptChecker(), LeaseDifferentialTest::kept);
  }

  private static Verdict kept(RandomLeases run) {
    long lease = run.claims.millis();
    List<Held> fair =
        run.holds.stream().filter(it -> isCalm(run, it, 0) && !isStarved(run, it)).toList();
    List<LockStates.End> calmEnds =
        fair.stream().filter(it -> isCalm(run, it, lease + run.recovery)).map(Held::end).toList();
    if (calmEnds.contains(LockStates.End.LOST)) {
      return Verdict.INVALID;
    }
    boolean tried =
        fair.stream()
            .anyMatch(it ->
                it.end() != LockStates.End.RELEASED || it.until() - it.grant().until() > 2 * lease);
    boolean survived =
        run.holds.stream()
            .anyMatch(it ->
                it.claims().stream()
                    .anyMatch(at -> at.from() - it.grant().until() > lease * 3 / 2));
    return calmEnds.contains(LockStates.End.CLIENT_ENDED) || (tried && !survived)
        ? Verdict.UNKNOWN
        : Verdict.VALID;
  }

  private static LongStream ticks(long from, long until) {
    return LongStream.iterate(from, at -> at <= until, at -> at + TICK);
  }

  private static boolean isCalm(RandomLeases run, Held hold, long before) {
    long lease = run.claims.millis();
    return ticks(hold.grant().from() - before, hold.until())
        .allMatch(now ->
            run.troubles.stream().noneMatch(it -> it.has(now))
                && run.elections.stream().noneMatch(seen -> seen - lease <= now && now <= seen));
  }

  private static boolean isStarved(RandomLeases run, Held hold) {
    long lease = run.claims.millis();
    return run.holds.stream()
        .flatMap(it -> it.claims().stream())
        .filter(it -> it.client() == hold.grant().client() && it.until() - it.from() > lease / 4)
        .anyMatch(it ->
            ticks(hold.until() - 2 * lease, hold.until())
                .anyMatch(new Period(it.from(), it.until())::has));
  }
}
