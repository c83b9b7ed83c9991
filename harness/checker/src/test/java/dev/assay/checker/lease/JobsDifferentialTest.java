package dev.assay.checker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.history.Nil;
import dev.assay.checker.lock.MutualExclusionChecker;
import dev.assay.checker.play.Histories;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the checks of caches, members and shared locks with slow ones, on small random
 * histories. Each client has its own residue of the times, so no two entries of different clients
 * coincide.
 */
final class JobsDifferentialTest {
  private static final long FIRST_SEED = Long.getLong("assay.seed", 0);
  private static final int HISTORIES = Histories.count(1_500);
  private static final long DEADLINE = 2_000;
  private static final long NEVER = 1_000_000;

  private record Call(int client, String f, Object value, long from, long until, char outcome) {
    boolean ok() {
      return outcome == 'o';
    }
  }

  /** A history with one fault, and the facts that the slow checkers need. */
  private static final class Case {
    final LeaseHistory history =
        new LeaseHistory(new LeaseClaims(1_000, 0, false, false, true), 1_000);
    final List<Call> calls = new ArrayList<>();
    final long[] now = {1, 2, 3, 4};
    final Random random;
    final long fault;

    Case(long seed) {
      random = new Random(seed * 0x9E3779B97F4A7C15L);
      fault = 10L * random.nextInt(600);
      history.fault("kill", fault, fault + 500);
    }

    /** The client's next operation, which begins within {@code pause} ms. */
    Call add(int client, String f, Object value, char outcome, int pause) {
      long from = now[client] + 10L * random.nextInt(1, pause / 10);
      now[client] = from + 10L * random.nextInt(1, 20);
      Call call = new Call(client, f, value, from, now[client], outcome);
      calls.add(call);
      history.with(value);
      switch (outcome) {
        case 'o' -> history.ok(client, f, from, call.until);
        case 'f' -> history.fail(client, f, from, call.until, "refused");
        default -> history.info(client, f, from, call.until);
      }
      return call;
    }

    char outcome() {
      return "oooooofi".charAt(random.nextInt(8));
    }

    List<Call> all(String f) {
      return calls.stream().filter(it -> it.f.equals(f)).toList();
    }

    boolean calm(long from, long until) {
      return until < fault || from > fault + 500;
    }

    /** Whether a whole calm deadline lies strictly between two times. */
    boolean deadlinePassed(long first, long second) {
      return LongStream.of(first, fault + 500)
          .anyMatch(at ->
              at >= first
                  && at + DEADLINE < second
                  && (at >= fault + 500 || at + DEADLINE < fault));
    }
  }

  /** {@code fill} writes the operations, and returns the anomalies that they have. */
  private static void compare(Checker checker, Function<Case, Set<String>> fill, String... all) {
    Set<String> seen = new TreeSet<>();
    int invalid = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      Case one = new Case(seed);
      Set<String> expected = fill.apply(one);
      Guarantee result = one.history.check(checker);
      assertThat(result.verdict() == Verdict.INVALID)
          .as("seed %d: %s, %s", seed, expected, result.reason())
          .isEqualTo(!expected.isEmpty());
      if (!expected.isEmpty()) {
        assertThat(expected).as("seed %d", seed).contains(result.anomaly());
        seen.add(result.anomaly());
        invalid++;
      }
    }
    assertThat(invalid).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
    assertThat(seen).containsOnly(all);
  }

  @Test
  @Tag("runs")
  void theCacheCheckerAgreesWithASearchThroughAllExplanations() {
    compare(new CacheChecker(), JobsDifferentialTest::ofCache, "phantom", "went-back", "frozen");
  }

  private static Set<String> ofCache(Case run) {
    List<Call> writes = new ArrayList<>(List.of(new Call(0, "", Nil.NIL, -2, -1, 'o')));
    for (long value = 1; value < 6; value++) {
      Object written = run.random.nextInt(3) == 0 ? Nil.NIL : value;
      writes.add(run.add((int) value % 2, "configure", written, run.outcome(), 1_500));
    }
    for (int left = 0; left < 8; left++) {
      int client = 2 + left % 2;
      long lagged = run.now[client] - (run.random.nextInt(4) == 0 ? run.random.nextInt(3_000) : 0);
      Object value = Nil.NIL;
      for (Call each : writes) {
        value =
            each.from < lagged && (each.ok() || run.random.nextInt(8) == 0) ? each.value : value;
      }
      run.add(client, "view", value, 'o', 3_000);
    }
    writes.removeIf(it -> it.outcome == 'f');
    Set<String> anomalies = new TreeSet<>();
    for (int client : List.of(2, 3)) {
      List<Call> views = run.all("view").stream().filter(it -> it.client == client).toList();
      for (Call view : views) {
        List<Call> sources = sources(view, writes);
        long due = view.from - DEADLINE;
        if (sources.isEmpty()) {
          anomalies.add("phantom");
        } else if (views.getFirst().from < due
            && run.calm(due, view.until)
            && writes.stream()
                .filter(it -> it.ok() && it.until < due)
                .anyMatch(it -> sources.stream().allMatch(old -> end(old, run) < it.from))) {
          anomalies.add("frozen");
        }
      }
      if (!inOrder(views, List.of(), writes, run)) {
        anomalies.add("went-back");
      }
    }
    return anomalies;
  }

  private static List<Call> sources(Call view, List<Call> writes) {
    return writes.stream()
        .filter(it -> it.value.equals(view.value) && it.from < view.until)
        .toList();
  }

  private static long end(Call write, Case run) {
    return run.all("view").stream()
        .filter(it -> it.value != Nil.NIL && it.value.equals(write.value))
        .mapToLong(Call::until)
        .reduce(write.ok() ? write.until : NEVER, Math::min);
  }

  private static boolean inOrder(List<Call> views, List<Call> chosen, List<Call> writes, Case run) {
    return chosen.size() == views.size()
        || sources(views.get(chosen.size()), writes).stream()
            .filter(it -> chosen.stream().noneMatch(earlier -> end(it, run) < earlier.from))
            .filter(
                it -> it.value == Nil.NIL || !chosen.contains(it) || chosen.getLast().equals(it))
            .anyMatch(it -> {
              List<Call> longer = new ArrayList<>(chosen);
              longer.add(it);
              return inOrder(views, longer, writes, run);
            });
  }

  @Test
  @Tag("runs")
  void theDiscoveryCheckerAgreesWithTheSlowOne() {
    compare(
        new DiscoveryChecker(),
        JobsDifferentialTest::ofMembers,
        "phantom",
        "returned",
        "not-removed",
        "unlisted");
  }

  private static Set<String> ofMembers(Case run) {
    for (int round = 0; round < 4; round++) {
      int client = round % 2;
      long id = client + 2L * run.random.nextInt(2);
      Call announce = run.add(client, "announce", id, round < 2 ? run.outcome() : 'o', 1_000);
      for (int left = announce.ok() ? run.random.nextInt(4) : 0; left > 0; left--) {
        run.add(client, "alive", id, 'o', 3_000);
      }
      if (announce.outcome != 'f') {
        run.add(client, "withdraw", id, 'o', 500);
      }
    }
    for (int left = 0; left < 10; left++) {
      long at = run.now[2];
      List<Long> ids =
          LongStream.range(0, 4)
              .filter(id -> {
                Call last = last(run, id, at);
                boolean member = last != null && !last.f.equals("withdraw");
                return member ^ (run.random.nextInt(last == null ? 80 : member ? 3 : 12) == 0);
              })
              .boxed()
              .toList();
      run.add(2, "discover", ids, 'o', 2_000);
    }
    Set<String> anomalies = new TreeSet<>();
    run.all("discover")
        .forEach(list -> LongStream.range(0, 4).forEach(id -> check(run, list, id, anomalies)));
    return anomalies;
  }

  /** The last announcement or withdrawal of an id that began before this time. */
  private static @Nullable Call last(Case run, long id, long time) {
    return run.calls.stream()
        .filter(it -> it.value.equals(id) && it.from < time)
        .filter(it -> it.outcome != 'f' && !it.f.equals("alive"))
        .reduce((_, later) -> later)
        .orElse(null);
  }

  private static void check(Case run, Call list, long id, Set<String> anomalies) {
    Call last = last(run, id, list.until);
    boolean listed = ((List<?>) list.value).contains(id);
    if (last == null) {
      anomalies.addAll(listed ? List.of("phantom") : List.of());
    } else if (listed && last.f.equals("withdraw") && run.deadlinePassed(last.until, list.from)) {
      anomalies.addAll(List.of("returned", "not-removed"));
    } else if (!listed
        && last.ok()
        && last.f.equals("announce")
        && last.until < list.from - DEADLINE
        && run.calm(list.from - DEADLINE, list.until)
        && run.all("alive").stream()
            .anyMatch(it ->
                it.value.equals(id)
                    && it.from > list.until
                    && last.equals(last(run, id, it.from)))) {
      anomalies.add("unlisted");
    }
  }

  @Test
  void theLimitOfASemaphoreAgreesWithCountingAtEachMoment() {
    compare(MutualExclusionChecker.ofSemaphores(), run -> ofHolders(run, true), "too-many-holders");
  }

  @Test
  void theExclusionOfWritersAgreesWithCountingAtEachMoment() {
    compare(new MutualExclusionChecker(), run -> ofHolders(run, false), "two-holders");
  }

  private static Set<String> ofHolders(Case run, boolean semaphore) {
    record Held(long from, long until, boolean shared) {}
    List<Held> holds = new ArrayList<>();
    for (int round = 0; round < 8; round++) {
      boolean shared = run.random.nextInt(4) > 0;
      Object value =
          semaphore
              ? Map.of("token", Nil.NIL, LockStates.PERMITS, 2L)
              : Map.of("token", Nil.NIL, LockStates.SHARED, shared);
      long from = run.add(round % 4, "acquire", value, 'o', semaphore ? 1_500 : 4_000).until;
      holds.add(new Held(from, run.add(round % 4, "alive", value, 'o', 600).from, shared));
      run.add(round % 4, "release", value, 'o', 200);
    }
    boolean violated =
        IntStream.range(0, holds.size())
            .mapToLong(at -> holds.get(at).from)
            .mapToObj(now -> holds.stream().filter(it -> it.from <= now && now < it.until).toList())
            .anyMatch(all ->
                semaphore
                    ? all.size() > 2
                    : all.size() > 1 && !all.stream().allMatch(Held::shared));
    return violated ? Set.of(semaphore ? "too-many-holders" : "two-holders") : Set.of();
  }
}
