package dev.assay.report.lease;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.lease.StaleRelease;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.Operation;
import dev.assay.report.history.RunHistory;
import dev.assay.report.lease.HoldView.Ending;
import dev.assay.report.lease.HoldView.Held;
import dev.assay.report.lease.HoldView.Row;
import dev.assay.report.lease.HoldView.Source;
import dev.assay.report.lease.HoldView.Violation;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The waits and holds of the clients of one lock or election. */
final class ClientHolds {
  private static final Set<String> ANOMALIES =
      Set.of(
          "two-holders", "two-leaders", "too-many-holders", "no-grant", "late-grant", "lease-lost");
  private static final int LONGEST_KEY = 40;

  private final Guarantee broken;
  private final List<Entry> lines;
  private final RunHistory history;
  private final String key;
  private final int clients;
  private final List<Hold> holds = new ArrayList<>();

  /** By client, its operations on the lock, and the times at which it began a confirmation. */
  private final Map<Integer, List<Operation>> operations = new TreeMap<>();

  private final Map<Integer, NavigableSet<Long>> confirmations = new TreeMap<>();

  private ClientHolds(Guarantee broken, List<Entry> lines, RunHistory history, String key) {
    this.broken = broken;
    this.lines = lines;
    this.history = history;
    this.key = key;
    this.clients = LockStates.clients(lines);
    lines.stream()
        .filter(line -> line.type() == EntryType.EVENT || line.key() == null || isOnLock(line))
        .forEach(new LockStates(clients, holds::add)::accept);
    for (Operation each : history.operations()) {
      if (isOnLock(each.invocation())) {
        int client = each.process() % clients;
        operations.computeIfAbsent(client, _ -> new ArrayList<>()).add(each);
        if (each.outcome() == EntryType.OK && LockStates.WORK.contains(each.invocation().f())) {
          confirmations.computeIfAbsent(client, _ -> new TreeSet<>()).add(each.start());
        }
      }
    }
  }

  static Optional<HoldView> around(Guarantee broken, List<Entry> lines, RunHistory history) {
    return broken.evidence().stream()
        .filter(line -> ANOMALIES.contains(broken.anomaly()))
        .filter(line -> LockStates.REQUESTS.contains(line.f()))
        .findFirst()
        .map(line -> new ClientHolds(broken, lines, history, Objects.toString(line.key(), "")))
        .flatMap(holds -> holds.violation().map(holds::view));
  }

  private boolean isOnLock(Entry line) {
    return key.equals(Objects.toString(line.key(), ""));
  }

  private Optional<Violation> violation() {
    Set<Long> evidence = broken.evidence().stream().map(Entry::index).collect(Collectors.toSet());
    List<Hold> named =
        holds.stream().filter(it -> evidence.contains(it.grant().returnIndex())).toList();
    return switch (broken.anomaly()) {
      case "no-grant", "late-grant" -> stall();
      case "too-many-holders" -> named.isEmpty() ? Optional.empty() : crowd(named);
      case "lease-lost" -> named.stream().findFirst().map(this::loss);
      default -> named.size() < 2 ? Optional.empty() : overlap(named.get(0), named.get(1));
    };
  }

  private Optional<Violation> overlap(Hold first, Hold second) {
    Interval time = new Interval(second.fromNanos(), Math.min(until(first), until(second)));
    if (time.to() < time.from()) {
      return Optional.empty();
    }
    long late = held(first).confirmedNanos() - time.from();
    String caption =
        "%s got %s at %s while %s still held it, and both claimed it for %s."
                .formatted(
                    Wording.capitalized(who(second)),
                    lock(),
                    Wording.at(time.from()),
                    who(first),
                    length(time))
            + (late <= 0
                ? ""
                : " Client %d last confirmed its hold %s after that grant."
                    .formatted(first.client(), Wording.lasting(late)));
    return Optional.of(new Violation(time, "overlap: " + length(time), caption));
  }

  private Optional<Violation> crowd(List<Hold> all) {
    long until = all.stream().mapToLong(this::until).min().orElseThrow();
    Interval time = new Interval(all.getLast().fromNanos(), until);
    String caption =
        "%s got %s at %s while %d others held one, and all claimed theirs for %s."
            .formatted(
                Wording.capitalized(who(all.getLast())),
                lock(),
                Wording.at(time.from()),
                all.size() - 1,
                length(time));
    return Optional.of(new Violation(time, "overlap: " + length(time), caption))
        .filter(_ -> time.to() >= time.from());
  }

  private Optional<Violation> stall() {
    if (!(broken.details().get("fromMillis") instanceof Number from
        && broken.details().get("untilMillis") instanceof Number until)) {
      return Optional.empty();
    }
    Interval time = new Interval(from.longValue() * 1_000_000, until.longValue() * 1_000_000);
    String caption =
        "For %s from %s on, clients waited for %s, %s, and no fault was active."
            .formatted(
                length(time),
                Wording.at(time.from()),
                lock(),
                isSemaphore() ? "one was free" : "none held it");
    return Optional.of(new Violation(time, "stall: " + length(time), caption));
  }

  private Violation loss(Hold hold) {
    Interval time = held(hold).time();
    String caption =
        "%s got %s at %s. Without any fault, it learnt %s later that it had lost it."
            .formatted(
                Wording.capitalized(who(hold)), lock(), Wording.at(time.from()), length(time));
    return new Violation(time, "lost after " + length(time), caption);
  }

  private static String length(Interval time) {
    return Wording.lasting(time.to() - time.from());
  }

  private String lock() {
    Set<String> kinds = broken.evidence().stream().map(Entry::f).collect(Collectors.toSet());
    String other = kinds.contains("announce") ? "the membership" : "the leadership";
    String what = isSemaphore() ? "a permit" : kinds.contains("acquire") ? "the lock" : other;
    String named = what.equals("the lock") ? " " : " of ";
    return what + (key.isEmpty() ? "" : named + Wording.cut(key, LONGEST_KEY));
  }

  private boolean isSemaphore() {
    return broken.evidence().stream().anyMatch(line -> LockStates.permits(line) > 1);
  }

  private static String who(Hold hold) {
    return name(hold.client());
  }

  private static String name(int client) {
    return "client " + client;
  }

  private long until(Hold hold) {
    return Math.max(hold.fromNanos(), Math.min(hold.untilNanos(), history.end()));
  }

  private Held held(Hold hold) {
    NavigableSet<Long> all = confirmations.getOrDefault(hold.client(), new TreeSet<>());
    Ending ending =
        switch (hold.end()) {
          case OPEN -> Ending.OPEN;
          case RELEASED -> Ending.RELEASED;
          case LOST -> Ending.LOST;
          case CLIENT_ENDED -> Ending.ENDED;
        };
    return new Held(
        new Interval(hold.fromNanos(), until(hold)),
        List.copyOf(all.subSet(hold.fromNanos(), true, until(hold), true)),
        ending);
  }

  private HoldView view(Violation violation) {
    HoldWindow window = new HoldWindow(violation, broken, lines, history);
    Map<Integer, List<Held>> held = new TreeMap<>();
    holds.forEach(it -> held.computeIfAbsent(it.client(), _ -> new ArrayList<>()).add(held(it)));
    List<Row> rows = new ArrayList<>();
    operations.forEach((client, own) ->
        rows.add(
            window.row(
                name(client),
                waits(own, window.leaseNanos() / 4),
                held.getOrDefault(client, List.of()),
                fault -> fault.clients().contains(client) && !hitsAll(fault))));
    StaleRelease.in(broken.evidence(), lines)
        .ifPresent(it -> rows.replaceAll(row -> with(it, row)));
    Set<String> involved =
        broken.evidence().stream()
            .map(it ->
                it.actor() instanceof Actor.Client(int number, _) ? name(number % clients) : "")
            .collect(Collectors.toSet());
    Row all = window.row("all clients", this::hitsAll);
    Row servers = window.row("servers", fault -> !fault.hitsClients());
    return window.view(source(), rows, involved, List.of(all, servers));
  }

  private static Row with(StaleRelease stale, Row row) {
    List<HoldView.Fault> marks = new ArrayList<>(row.faults());
    if (row.name().equals(name(stale.client()))) {
      Interval time = new Interval(stale.fromNanos(), stale.toNanos());
      marks.add(new HoldView.Fault(time, "stale " + stale.operation().f()));
    }
    return new Row(row.name(), row.waits(), row.holds(), marks, row.omittedFaults());
  }

  private boolean hitsAll(FaultEpisode fault) {
    return operations.size() > 1 && fault.clients().containsAll(operations.keySet());
  }

  /** The requests of one client. A retry within {@code gapNanos} continues a wait. */
  private List<Interval> waits(List<Operation> own, long gapNanos) {
    List<Interval> waits = new ArrayList<>();
    boolean waiting = false;
    for (Operation each : own) {
      String f = each.invocation().f();
      boolean asks = LockStates.REQUESTS.contains(f);
      if (asks) {
        boolean continues = waiting && each.start() - waits.getLast().to() <= gapNanos;
        long from = continues ? waits.removeLast().from() : each.start();
        waits.add(new Interval(from, each.end(history.end())));
      }
      waiting = asks && !(each.outcome() == EntryType.OK && LockStates.GRANTS.contains(f));
    }
    return waits;
  }

  private Source source() {
    if ("etcd-lock".equals(Events.run(lines).get("workload"))) {
      return Source.RENEWING;
    }
    return LeaseClaims.in(lines).builtIn() ? Source.BUILT_IN : Source.LIBRARY;
  }
}
