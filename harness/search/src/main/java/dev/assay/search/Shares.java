package dev.assay.search;

import dev.assay.history.fault.ActionNames;
import dev.assay.report.suite.Activity;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Load;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Divides a search's time among its generators. Each exists to reach something, and its share is
 * proportional to its <em>yield</em>: the worth of what its trials have reached, per unit of their
 * cost. All of this follows from the outcomes, so a seed and a resumed search give the same shares.
 */
final class Shares {
  /** No generator gets less than this part of the largest share. */
  static final double FLOOR = 1.0 / 16;

  /**
   * A generator that is still trying new things gets the largest share once the search has cost
   * this much. It gets far less at first, when the others' first trials have the best chances.
   */
  private static final double PATIENCE_MILLIS = 400_000;

  /**
   * Real time cannot aim at the events of an election, so the crash search is worth this much more.
   */
  private static final double ON_REAL_TIME = 3;

  private final Target target;
  private final Map<Purpose, Account> accounts = new EnumMap<>(Purpose.class);
  private final Set<Object> seen = new HashSet<>();

  /** Whether each generator's latest trial tried something new. */
  private final Map<Purpose, Boolean> novel = new EnumMap<>(Purpose.class);

  /** {@code reached} counts the generator's aim, and {@code worth} is in elections. */
  private record Account(int trials, long millis, long reached, double worth) {
    static final Account NONE = new Account(0, 0, 0, 0);

    Account plus(Account other) {
      return new Account(
          trials + other.trials,
          millis + other.millis,
          reached + other.reached,
          worth + other.worth);
    }

    double rate() {
      return worth / Math.max(1, millis);
    }
  }

  /** How often a trial has reached its aim, and how many elections each time is worth. */
  private record Reach(long count, double worth) {}

  Shares(Target target) {
    this.target = target;
  }

  /**
   * Books a finished trial with its cost, and with the {@code news} among its feedback. A violation
   * ends a trial early or waits for a deadline, and so says nothing about the yield.
   */
  void add(Outcome outcome, Feedback news, long millis) {
    boolean violation = !outcome.anomaly().isEmpty() && outcome.job().finding() == 0;
    if (violation || outcome.job().purpose() == Purpose.COVER) {
      return;
    }
    Reach reach = reach(outcome, news);
    boolean favoured = outcome.job().purpose().searchesCrashes() && !target.isDeterministic();
    double worth = reach.count * reach.worth * (favoured ? ON_REAL_TIME : 1);
    novel.put(outcome.job().purpose(), triesSomethingNew(outcome.job()));
    accounts.merge(
        outcome.job().purpose(), new Account(1, millis, reach.count, worth), Account::plus);
  }

  /** That is an untried kind of fault, or a new load while none has brought a snapshot. */
  private boolean triesSomethingNew(Job job) {
    boolean newKind = unseen(job.trial().kinds()) > 0;
    return switch (job.purpose()) {
      case MIX, CRASH -> newKind;
      case SNAPSHOTS ->
          seen.add(Load.of(job.trial()))
              && accounts.getOrDefault(Purpose.SNAPSHOTS, Account.NONE).reached == 0;
      default -> false;
    };
  }

  private Reach reach(Outcome outcome, Feedback news) {
    Job job = outcome.job();
    Activity activity = news.activity();
    long faults = activity.proven().values().stream().mapToLong(it -> it).sum();
    long actions =
        ActionNames.among(activity.proven().keySet()).stream()
            .mapToLong(kind -> activity.proven().getOrDefault(kind, 0L))
            .sum();
    long proven = outcome.proven() ? 1 : 0;
    return switch (job.purpose()) {
      case WALKS, CHAINS, UNIFORM -> new Reach(activity.elections(), 1);
      case MEMBERS -> new Reach(activity.membershipChanges(), 8);
      case SNAPSHOTS -> new Reach(activity.snapshotsInstalled(), 1);
      case LEASE -> new Reach(faults, worthOfLease());
      case ALONE -> actions > 0 ? new Reach(actions, 0.25) : new Reach(faults, 0.05);
      case START -> new Reach(proven, 0.25);
      case MIX -> new Reach(faults, 0.1);
      case LEARN -> new Reach(proven, target.isDeterministic() ? 1.5 : 3);
      case STATE ->
          new Reach(unseen(Set.of(Objects.requireNonNull(job.state()).starting(List.of()))), 1);
      case CRASH ->
          new Reach(proven * unseen(Set.of(Objects.requireNonNull(job.aim()).key())), 2.5);
      case SHRINK -> new Reach(outcome.shrunk() != null && outcome.shrunk().minimal() ? 1 : 0, 10);
      case COVER, REPLAY, VARY, DIAGNOSE -> new Reach(0, 0);
    };
  }

  /** A fault amid leases matters most to those who have described nothing else. */
  private double worthOfLease() {
    return target.hasOnlyLeases() ? 4 : target.lease().builtIn() ? 0.2 : 1;
  }

  private long unseen(Collection<?> things) {
    return things.stream().filter(seen::add).count();
  }

  private double best() {
    return accounts.values().stream().mapToDouble(Account::rate).max().orElse(0);
  }

  /** The generator's share, relative to the largest, which it has until its first trial ends. */
  double of(Purpose generator) {
    Account own = accounts.get(generator);
    double best = best();
    if (own == null || best == 0) {
      return 1;
    }
    double age = accounts.values().stream().mapToLong(Account::millis).sum() / PATIENCE_MILLIS;
    double least = novel.getOrDefault(generator, false) ? Math.clamp(age * age, FLOOR, 1) : FLOOR;
    return Math.max(least, own.rate() / best);
  }

  /** A sentence for each generator that has reached nothing in several trials. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    accounts.forEach((generator, account) -> {
      String lack = lack(generator);
      if (account.trials >= 2 && account.reached == 0 && !lack.isEmpty()) {
        notes.add(
            "The %d trials of %s got little time, because %s."
                .formatted(account.trials, generator.source(), lack));
      }
    });
    return notes;
  }

  private static String lack(Purpose generator) {
    return switch (generator) {
      case WALKS, CHAINS ->
          "no new leader was seen; check the description's `leads`, and that the nodes reach one"
              + " another through Assay's addresses";
      case MEMBERS -> "no member was removed and added; check the hooks under `membership`";
      case SNAPSHOTS ->
          "no node was seen to install a snapshot; make the server compact its log early, and"
              + " describe that with `snapshot-after` and `snapshot-log`";
      case LEASE -> "none of their faults was proven; check that the clients use Assay's addresses";
      case CRASH -> "no node reached a crash point; keep the server's files in {{data}}";
      default -> "";
    };
  }
}
