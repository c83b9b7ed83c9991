package dev.assay.checker.situation;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Who;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.NemesisEntry;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the situations in a history, line by line. Used by one thread. */
public final class SituationRecogniser {
  /** With any of these, the end of a fault shows that it was not what its proof said. */
  static final List<String> VOIDING =
      List.of(Events.BYPASS, FaultFields.IN_VAIN, Events.HEAL_FAILED);

  private final Map<Actor, Entry> invoked = new HashMap<>();
  private final Map<Object, Begun> asked = new HashMap<>();
  private final SequencedMap<Object, Active> active = new LinkedHashMap<>();
  private final Map<Object, Healing> healing = new HashMap<>();

  /** The healed faults after which the service has not yet returned. */
  private final List<Aftermath> recovering = new ArrayList<>();

  /** Those after which it has, but whose result no client has observed yet. */
  private final List<Aftermath> unobserved = new ArrayList<>();

  private final SortedMap<String, Long> counts = new TreeMap<>();
  private RunFacts run = RunFacts.NONE;
  private Cast cast = new Cast(run, this::granted);
  private HabitSituations habits = new HabitSituations(run, this::count);
  private @Nullable Entry lastWrite;

  /** The latest removal of a leader, until a later write has succeeded. */
  private @Nullable Deposal deposal;

  /** Whether a whole wait for the service was in vain, and nothing was written or healed since. */
  private boolean stalled;

  /** Whether the clients have observed anything yet. Some workloads read only at their end. */
  private boolean observes;

  /** {@code ofLeader} has the circumstances that count only if the fault hits the leader. */
  private record Begun(
      Strike.Onset onset, @Nullable String key, boolean inRecovery, Set<String> ofLeader) {}

  private record Deposal(String leader, long nanos) {}

  private record Active(Episode episode, Aftermath.Witnesses witnesses) {}

  private record Healing(Active fault, Set<Situation> situations) {}

  /**
   * How often a history shows each situation, by its {@linkplain Situation#id id}. That of a crash
   * state begins with another run's history, and so has none of its own.
   */
  public static SortedMap<String, Long> count(List<Entry> history) {
    SituationRecogniser recogniser = new SituationRecogniser();
    if (Events.crashes(history).isEmpty()) {
      history.forEach(recogniser::accept);
    }
    return recogniser.counts;
  }

  public void accept(Entry entry) {
    if (entry.type() == EntryType.EVENT && entry.f().equals(Events.RUN)) {
      run = RunFacts.of(entry);
      cast = new Cast(run, this::granted);
      habits = new HabitSituations(run, this::count);
    }
    cast.accept(entry);
    if (entry.actor() instanceof Actor.Client) {
      ofClient(entry);
    } else if (entry.type() == EntryType.EVENT) {
      ofEvent(entry);
    } else {
      ofNemesis(entry, Events.fields(entry));
    }
  }

  private void ofEvent(Entry event) {
    if (event.f().equals(Events.LEADER)) {
      episodes().forEach(each -> each.elected(cast.leader()));
    } else if (event.f().equals(Events.END) && !observes) {
      // The workload has no reads, and its checker compares the results of its writes.
      unobserved.forEach(this::count);
      unobserved.clear();
    }
  }

  private void ofNemesis(Entry entry, Map<?, ?> fields) {
    Object id = fields.get(FaultFields.FAULT);
    if (id == null || FaultKind.of(entry.f()).isEmpty()) {
      return;
    }
    switch (NemesisEntry.of(entry)) {
      case INJECTING -> {
        if (!fields.containsKey(Parameters.FLAP_MILLIS)) {
          asked.put(id, begun(entry));
        }
      }
      case INJECTED -> {
        Begun begun = asked.remove(id);
        if (begun != null && Boolean.TRUE.equals(fields.get(FaultFields.PROVEN))) {
          active.put(id, proven(begun, entry));
        }
      }
      case HEALING ->
          Optional.ofNullable(active.remove(id))
              .ifPresent(
                  it -> healing.put(id, new Healing(it, it.episode.situations(entry.time()))));
      case HEALED -> {
        Healing it = healing.remove(id);
        stalled &= it == null;
        if (it != null && VOIDING.stream().noneMatch(fields::containsKey)) {
          recovering.add(
              new Aftermath(it.fault.episode, entry.time(), it.situations, it.fault.witnesses));
        }
      }
      case ACTING, ACTED, OTHER -> {}
    }
  }

  private Begun begun(Entry invocation) {
    long age = lastWrite == null ? Long.MAX_VALUE : invocation.time() - lastWrite.time();
    var onset = new Strike.Onset(invocation, cast.clients(), cast.nodes(), cast.leader(), age);
    return new Begun(
        onset,
        lastWrite == null ? null : lastWrite.key(),
        !run.holders() && recovering.stream().anyMatch(Aftermath::awaitsNode),
        circumstancesOfLeader());
  }

  private Set<String> circumstancesOfLeader() {
    Set<String> all = new TreeSet<>(cast.leaderHasReturned() ? Set.of(Situation.RETURN) : Set.of());
    if (deposal != null && !deposal.leader.equals(cast.leader())) {
      all.add(Situation.FRESH);
    }
    if (cast.leaderHasInstalledSnapshot()) {
      all.add(Situation.SNAPSHOT);
    }
    episodes()
        .filter(it -> it.leavesNodesBehind() && !it.strike.nodes().contains(cast.leader()))
        .forEach(it -> all.add(it.strike.needsSuccessor() ? Situation.SUCCESSION : Situation.LAG));
    return all;
  }

  private Active proven(Begun begun, Entry proof) {
    Strike strike = Strike.of(run, cast.voters(), begun.onset, proof);
    if (strike.needsSuccessor()) {
      deposal = new Deposal(begun.onset.leader(), proof.time());
    }
    List<String> used =
        begun.onset.clients().stream()
            .map(Part::node)
            .filter(node -> run.pinned() && strike.nodes().contains(node))
            .distinct()
            .toList();
    boolean ofData = run.job() == WorkloadJob.REGISTERS || run.job() == WorkloadJob.DURABILITY;
    // The proof of a slow disk takes one of its syncs.
    Entry since = strike.kind() == FaultKind.DISK_SLOW ? begun.onset.invocation() : proof;
    return new Active(
        new Episode(run, strike, since.time(), beneath(begun, strike), !used.isEmpty()),
        new Aftermath.Witnesses(used, ofData && strike.hitsAll() ? begun.key : null));
  }

  private List<String> beneath(Begun begun, Strike strike) {
    List<String> all = new ArrayList<>();
    episodes().map(it -> it.strike).filter(it -> !it.removes()).forEach(it -> all.add(it.fault()));
    Map<?, ?> asked = Events.fields(begun.onset.invocation());
    int clients = FaultFields.clients(asked).size();
    if (clients > 1 && clients < run.clients()) {
      all.add(Habit.SHARING.word());
    }
    if (Boolean.TRUE.equals(asked.get(Habit.ONE_CONNECTION))) {
      all.add(Habit.POOL.word());
    }
    long now = begun.onset.invocation().time();
    if (!strike.nodes().isEmpty() && episodes().anyMatch(it -> it.leavesOrphan(now))) {
      all.add(Situation.ORPHAN);
    }
    if (begun.inRecovery) {
      all.add(Situation.RECOVERY);
    }
    if (strike.nodes().contains(begun.onset.leader())) {
      all.addAll(begun.ofLeader);
    }
    return all;
  }

  private void ofClient(Entry entry) {
    switch (entry.type()) {
      case INVOKE -> {
        invoked.put(entry.actor(), entry);
        if (run.holders()) {
          habits.invoked(entry, cast);
        }
        boolean needsRead = run.job() == WorkloadJob.REGISTERS && observes;
        if (!needsRead || run.reads(entry)) {
          episodes().forEach(each -> each.asked(entry, needsRead && entry.key() != null));
        }
      }
      case OK, FAIL, INFO ->
          Optional.ofNullable(invoked.remove(entry.actor()))
              .ifPresent(invocation -> completed(new OperationRecord(invocation, entry)));
      case EVENT -> {
        if (run.job() == WorkloadJob.WATCHES && !entry.f().equals("session")) {
          observed(entry);
        }
      }
    }
  }

  private void completed(OperationRecord operation) {
    if (run.holders()) {
      habits.completed(operation, cast.client(operation.invoke()));
    }
    if (LockStates.WORK.contains(operation.f())) {
      episodes()
          .forEach(each -> each.answered(cast.client(operation.invoke()), operation.invoke()));
    }
    if (operation.ok()) {
      succeeded(operation);
    }
  }

  private void succeeded(OperationRecord operation) {
    boolean writes = run.writes(operation.invoke());
    if (writes) {
      lastWrite = operation.lastEntry();
      stalled = false;
      deposal = deposal != null && operation.invoke().time() < deposal.nanos ? deposal : null;
      episodes().forEach(each -> each.written(operation));
    }
    if (!run.holders()) {
      recovering.forEach(each -> each.succeeded(operation, writes));
      if (run.observes(operation.invoke())) {
        observed(operation.invoke());
      }
      settle();
    }
  }

  private void observed(Entry entry) {
    observes = true;
    recovering.forEach(each -> each.observed(entry));
    unobserved.forEach(each -> each.observed(entry));
    unobserved.stream().filter(Aftermath::isComplete).forEach(this::count);
    unobserved.removeIf(Aftermath::isComplete);
  }

  private void granted(Hold hold) {
    habits.granted(hold);
    episodes().forEach(each -> each.granted(hold));
    recovering.forEach(each -> each.granted(hold));
    settle();
  }

  private void settle() {
    for (Aftermath each : recovering) {
      if (each.isComplete()) {
        count(each);
      } else if (each.isServed()) {
        unobserved.add(each);
      }
    }
    recovering.removeIf(Aftermath::isServed);
  }

  private void count(Aftermath complete) {
    complete.situations.forEach(this::count);
  }

  private void count(Situation situation) {
    counts.merge(situation.id(), 1L, Long::sum);
  }

  private Stream<Episode> episodes() {
    return active.values().stream().map(Active::episode);
  }

  /** Whether the latest fault has had its consequence for a victim in this state, or cannot. */
  public boolean isDecided(Who who, Place place, long nowNanos) {
    return active.isEmpty()
        || active.lastEntry().getValue().episode.isDecided(who, place, nowNanos);
  }

  /**
   * Whether the service works, also without the nodes that are removed now, and the clients have
   * seen the result of every healed fault.
   */
  public boolean hasRecovered() {
    return lastWrite != null
        && episodes().filter(Episode::removesNodes).allMatch(Episode::leavesNodesBehind)
        && recovering.isEmpty()
        && (!awaitsObservation() || unobserved.stream().allMatch(Aftermath::isObserved));
  }

  /** Whether further waits for the service would be in vain too. */
  public boolean isStalled() {
    return stalled;
  }

  /**
   * Ends a wait that began at this time. {@link #hasRecovered} then ignores the faults so far,
   * which do not count.
   */
  public void giveUpRecovery(long sinceNanos) {
    stalled |= !hasRecovered() && (lastWrite == null || lastWrite.time() < sinceNanos);
    recovering.clear();
    unobserved.removeIf(each -> awaitsObservation() && !each.isObserved());
  }

  /** No later write hides what a set or a queue has lost, so its rare reads can come any time. */
  private boolean awaitsObservation() {
    return observes && run.job() != WorkloadJob.DURABILITY;
  }

  /**
   * A client that the {@code latest} entry leaves in this state, on a node with this role. A
   * request must have just been sent. {@link Who#CLIENT} is found right after any write, and is a
   * mere node if no client uses one with that role. A lock is passed over while a fault hits one of
   * its clients alone.
   */
  public Optional<Part> find(Who who, Place place, Entry latest) {
    List<String> busy =
        episodes()
            .filter(it -> it.strike.kind().hitsClient() && it.strike.locks().size() == 1)
            .flatMap(it -> it.strike.locks().stream())
            .toList();
    Stream<Part> clients =
        cast.clients().stream().filter(it -> it.isAt(place) && !busy.contains(it.lock()));
    List<Part> found =
        switch (who) {
          case CLIENT -> latest.equals(lastWrite) ? clientsOrNodes(clients, place) : List.of();
          case HOLDER, WAITER -> clients.filter(it -> it.who() == who).toList();
          case ACQUIRER, RELEASER ->
              clients
                  .filter(it -> it.who() == who && it.client() == cast.client(latest))
                  .filter(_ -> latest.type() == EntryType.INVOKE)
                  .toList();
        };
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(found.get((int) (latest.index() % found.size())));
  }

  private List<Part> clientsOrNodes(Stream<Part> clients, Place place) {
    List<Part> some = clients.toList();
    return some.isEmpty() ? cast.nodes().stream().filter(it -> it.isAt(place)).toList() : some;
  }
}
