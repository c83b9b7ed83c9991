package dev.assay.checker.situation;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.NemesisEntry;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Measures the {@link Outage}s in a history, line by line. Used by one thread.
 *
 * <p>The time counts from a fault's injection, and not from its proof. If the fault leaves no
 * majority, it counts from the start of the healing, since it would otherwise only show the fault's
 * length. Faults of stretches are left out, because stretches hold the clients back.
 */
public final class OutageMeter {
  /** The event of a successful probe; value: {@link #OPERATION}, {@link #SENT}, {@code node}. */
  public static final String PROBE = "outage-probe";

  public static final String OPERATION = "operation";
  public static final String SENT = "sentNanos";

  /** The field of the run's first event that is true if probes are sent. */
  public static final String PROBES = "probes";

  static final String AMONG_OTHERS = ", among other faults";
  static final String OF_LEADER = " of the leader";

  private static final Set<FaultKind> ROLLS =
      EnumSet.of(FaultKind.ROLLING_RESTART, FaultKind.UPGRADE, FaultKind.ROLLBACK);

  private final Map<Actor, Entry> invoked = new HashMap<>();
  private final Set<Object> active = new HashSet<>();
  private final Map<Object, Watched> watched = new LinkedHashMap<>();
  private final List<Outage> outages = new ArrayList<>();

  /** The faults during whose outage a majority of the nodes was in service. */
  private final Set<Long> withMajority = new HashSet<>();

  private final Map<Object, List<String>> removed = new HashMap<>();
  private RunFacts run = RunFacts.NONE;
  private Cast cast = new Cast(run, _ -> {});
  private HolderOutages holders = new HolderOutages("", outages::add);
  private String clock = "";
  private boolean probed;
  private boolean readsCount;
  private long lastAttemptNanos;

  /** A fault whose outage is not over yet. */
  private static final class Watched {
    final Strike.Onset onset;
    final Map<Outage.Until, ServiceGap> gaps = new EnumMap<>(Outage.Until.class);
    String situation = "";
    boolean amongOthers;
    boolean keepsMajority = true;

    /** Whether Assay itself has stalled, and so has sent no probes for a while. */
    boolean late;

    boolean countsFromHealing;
    long healingNanos = Long.MAX_VALUE;

    Watched(Strike.Onset onset) {
      this.onset = onset;
    }

    boolean isPaused() {
      return countsFromHealing && healingNanos == Long.MAX_VALUE;
    }
  }

  /** Has read the whole history. That of a crash state begins with another run's, and has none. */
  public static OutageMeter of(List<Entry> history) {
    OutageMeter meter = new OutageMeter();
    if (Events.crashes(history).isEmpty()) {
      history.forEach(meter::accept);
      meter.giveUp();
    }
    return meter;
  }

  /** The kind of time that passes on this cluster. */
  public static String clock(String cluster) {
    return Map.of("virtual", "virtual", "sim", "simulated").getOrDefault(cluster, "real");
  }

  public List<Outage> outages() {
    return List.copyOf(outages);
  }

  /** The longest wait for a write after one of these faults, while a majority was in service. */
  public static OptionalLong slowestFailoverMillis(List<Entry> history, Set<Long> faults) {
    OutageMeter meter = of(history);
    return meter.outages.stream()
        .filter(it -> it.until() == Outage.Until.WRITE)
        .filter(it -> faults.contains(it.fault()) && meter.withMajority.contains(it.fault()))
        .mapToLong(Outage::millis)
        .max();
  }

  /** Whether a measurement is under way. */
  public boolean isWatching() {
    return !watched.isEmpty();
  }

  /** Whether a measurement has seen no such success since this time. */
  public boolean awaits(Outage.Until what, long sinceNanos) {
    return watched.values().stream()
        .filter(it -> !it.isPaused())
        .map(it -> it.gaps.get(what))
        .anyMatch(gap -> gap != null && !gap.isOver() && gap.silentSince() <= sinceNanos);
  }

  /** Whether a proven fault keeps this node out of service. */
  public boolean isRemoved(String node) {
    return removed.values().stream().anyMatch(it -> it.contains(node));
  }

  public void accept(Entry entry) {
    if (entry.type() == EntryType.EVENT && entry.f().equals(Events.RUN)) {
      run = RunFacts.of(entry);
      clock = clock(String.valueOf(Events.fields(entry).get("cluster")));
      holders = new HolderOutages(clock, outages::add);
      cast = new Cast(run, holders::granted);
      probed = Boolean.TRUE.equals(Events.fields(entry).get(PROBES));
      readsCount = "register".equals(Events.fields(entry).get("workload"));
    }
    cast.accept(entry);
    if (entry.actor() instanceof Actor.Client) {
      ofClient(entry);
    } else if (entry.type() == EntryType.EVENT) {
      ofEvent(entry, Events.fields(entry));
    } else if (Events.fields(entry).get(FaultFields.FAULT) instanceof Long id) {
      ofNemesis(entry, id);
    }
  }

  private void ofClient(Entry entry) {
    if (entry.type() == EntryType.INVOKE) {
      invoked.put(entry.actor(), entry);
      lastAttemptNanos = run.writes(entry) ? entry.time() : lastAttemptNanos;
      return;
    }
    Entry invocation = entry.type().completes() ? invoked.remove(entry.actor()) : null;
    if (invocation == null || entry.type() != EntryType.OK) {
      return;
    }
    holders.succeeded(new OperationRecord(invocation, entry));
    // A node that is cut off may answer by itself, which says nothing about the majority.
    String node = run.pinned() ? entry.node() : entry.answeredBy();
    if (node != null && isRemoved(node)) {
      return;
    }
    if (run.writes(invocation)) {
      succeeded(Outage.Until.WRITE, invocation.time(), entry.time());
    } else if (readsCount) {
      succeeded(Outage.Until.READ, invocation.time(), entry.time());
    }
  }

  private void ofEvent(Entry event, Map<?, ?> fields) {
    if (event.f().equals(PROBE) && fields.get(SENT) instanceof Long sent) {
      boolean reads = Outage.Until.READ.word().equals(fields.get(OPERATION));
      succeeded(reads ? Outage.Until.READ : Outage.Until.WRITE, sent, event.time());
    } else if (event.f().equals(Events.LATE)) {
      watched.values().forEach(it -> it.late = true);
    } else if (event.f().equals(Events.PHASE) && "final".equals(event.value())) {
      lastAttemptNanos = probed ? event.time() : lastAttemptNanos;
      giveUp();
    }
  }

  private void ofNemesis(Entry entry, long id) {
    switch (NemesisEntry.of(entry)) {
      case INJECTING -> injecting(entry, id);
      case INJECTED -> injected(entry, id);
      case HEALING -> healing(entry, id);
      case HEALED -> {
        active.remove(id);
        if (SituationRecogniser.VOIDING.stream().anyMatch(Events.fields(entry)::containsKey)) {
          watched.remove(id);
          outages.removeIf(it -> it.fault() == id);
        }
      }
      case ACTING, ACTED, OTHER -> {}
    }
  }

  private void injecting(Entry entry, long id) {
    FaultKind kind = FaultKind.of(entry.f()).orElse(FaultKind.ACTION);
    Watched fault =
        new Watched(new Strike.Onset(entry, cast.clients(), cast.nodes(), cast.leader(), 0));
    fault.amongOthers = !active.isEmpty() || !watched.isEmpty();
    if (!kind.hitsClient()) {
      watched.values().forEach(it -> it.amongOthers = true);
      holders.disturbed();
      active.add(id);
    }
    Map<?, ?> fields = Events.fields(entry);
    if (fields.containsKey(Parameters.STRETCH) || fields.containsKey(Parameters.FLAP_MILLIS)) {
      return;
    }
    if (kind.hitsClient()) {
      holders.injecting(id, kind, fault.onset, !active.isEmpty());
    } else if (!run.holders() && isMeasured(entry.f(), kind)) {
      fault.gaps.put(Outage.Until.WRITE, new ServiceGap(entry.time()));
      if (probed || readsCount) {
        fault.gaps.put(Outage.Until.READ, new ServiceGap(entry.time()));
      }
      watched.put(id, fault);
    }
  }

  private static boolean isMeasured(String word, FaultKind kind) {
    return ROLLS.contains(kind) || Strike.removes(kind, Situation.faultOf(word));
  }

  private void injected(Entry proof, long id) {
    Map<?, ?> fields = Events.fields(proof);
    boolean proven = Boolean.TRUE.equals(fields.get(FaultFields.PROVEN));
    long waited = fields.get(Events.WAITED) instanceof Long millis ? millis * 1_000_000 : 0;
    holders.injected(id, proven, waited);
    Watched fault = watched.get(id);
    if (fault == null || !proven) {
      watched.remove(id);
      return;
    }
    Strike strike = Strike.of(run, cast.voters(), fault.onset, proof);
    boolean lasts = !ROLLS.contains(strike.kind()) && strike.kind() != FaultKind.RESTART;
    fault.countsFromHealing = lasts && !isMinority(strike.nodes());
    fault.situation = situation(strike, fault);
    if (lasts) {
      removed.put(id, strike.nodes());
    }
    if (!isMinority(removed.values().stream().flatMap(List::stream).distinct().toList())) {
      watched.values().forEach(it -> it.keepsMajority = false);
    }
    for (ServiceGap gap : fault.gaps.values()) {
      gap.beginAt(fault.onset.invocation().time() + waited);
      gap.decideFrom(fault.countsFromHealing ? Long.MAX_VALUE : proof.time());
    }
    fault.healingNanos = lasts ? fault.healingNanos : -1;
  }

  private boolean isMinority(List<String> nodes) {
    return 2 * nodes.stream().filter(cast.voters()::contains).count() < cast.voters().size();
  }

  private String situation(Strike strike, Watched fault) {
    String what = strike.kind() == FaultKind.RESTART ? strike.kind().word() : strike.fault();
    String leader = fault.onset.leader();
    if (strike.nodes().isEmpty()) {
      return strike.removes() ? "partial " + what : what;
    }
    if (!isMinority(strike.nodes())) {
      boolean all = strike.nodes().containsAll(run.nodes());
      String whom = all ? " of all nodes" : " of a majority";
      return (fault.countsFromHealing ? "end of a " : "") + what + whom;
    }
    if (leader.isEmpty()) {
      return what + " of a node";
    }
    return what + (strike.nodes().contains(leader) ? OF_LEADER : " of a follower");
  }

  private void healing(Entry entry, long id) {
    holders.healing(id);
    removed.remove(id);
    Watched fault = watched.get(id);
    if (fault != null && fault.healingNanos == Long.MAX_VALUE) {
      fault.healingNanos = entry.time();
      if (fault.countsFromHealing) {
        fault.gaps.values().forEach(gap -> gap.beginAt(entry.time()));
        fault.gaps.values().forEach(gap -> gap.decideFrom(entry.time()));
      }
    }
  }

  private void succeeded(Outage.Until what, long sentNanos, long nowNanos) {
    for (var each = watched.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Object, Watched> next = each.next();
      Watched fault = next.getValue();
      ServiceGap gap = fault.gaps.get(what);
      if (gap != null) {
        gap.succeeded(sentNanos, nowNanos);
      }
      if (fault.gaps.values().stream().allMatch(ServiceGap::isOver)) {
        report((Long) next.getKey(), fault);
        each.remove();
      }
    }
  }

  /** The clients have stopped. */
  private void giveUp() {
    watched.forEach((id, fault) -> {
      if (!fault.situation.isEmpty() && !fault.isPaused()) {
        report((Long) id, fault);
      }
    });
    watched.clear();
  }

  private void report(long id, Watched fault) {
    String situation = fault.situation + (fault.amongOthers ? AMONG_OTHERS : "");
    boolean endsByItself = fault.countsFromHealing || fault.healingNanos < 0;
    fault.gaps.forEach((what, gap) -> {
      // Without probes, only a write that was tried in vain shows that the service was down.
      if (gap.isOver()
          || ((probed || what == Outage.Until.WRITE) && lastAttemptNanos > gap.silentSince())) {
        boolean whole = endsByItself ? gap.isOver() : gap.endedBy(fault.healingNanos);
        long millis = gap.millis(lastAttemptNanos);
        outages.add(new Outage(situation, what, millis, clock, id, probed && !fault.late, !whole));
      }
    });
    if (fault.keepsMajority) {
      withMajority.add(id);
    }
  }
}
