package dev.assay.checker.situation;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Reach;
import dev.assay.checker.situation.Situation.Who;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import java.util.ArrayList;
import java.util.List;

/**
 * Whom a proven fault has hit.
 *
 * @param nodes those of the main group; for a partition, those that it leaves without a majority
 * @param hitsAll whether it has stopped every node
 * @param needsSuccessor whether it has removed the leader of a majority that must fail over
 * @param delayNanos how long it holds each sync or reply back; unlimited for other kinds
 */
record Strike(
    FaultKind kind,
    String fault,
    List<String> nodes,
    List<Victim> victims,
    boolean hitsAll,
    boolean needsSuccessor,
    long delayNanos) {
  /** A write that was acknowledged this recently may have reached no disk yet. */
  private static final long RIGHT_AFTER_NANOS = 100_000_000;

  record Victim(Part part, Reach reach) {}

  /**
   * The state of a run when a fault was invoked.
   *
   * @param writeAgeNanos the time since a write was last acknowledged
   */
  record Onset(
      Entry invocation, List<Part> clients, List<Part> nodes, String leader, long writeAgeNanos) {}

  static Strike of(RunFacts run, List<String> voters, Onset onset, Entry proof) {
    FaultKind kind = FaultKind.named(proof.f());
    String fault = Situation.faultOf(proof.f());
    if (kind.hitsClient()) {
      return new Strike(kind, fault, List.of(), ofClients(onset), false, false, delay(kind, onset));
    }
    List<String> nodes =
        fault.equals(FaultKind.PARTITION.word())
            ? isolated(run.nodes(), voters, proof)
            : Events.texts(Events.fields(proof), FaultFields.NODES).stream()
                .filter(run.nodes()::contains)
                .toList();
    boolean removes = removes(kind, fault) && !nodes.isEmpty();
    boolean hitsAll = removes && nodes.containsAll(run.nodes());
    boolean minority = 2 * nodes.stream().filter(voters::contains).count() < voters.size();
    boolean successor = removes && minority && run.failsOver() && nodes.contains(onset.leader);
    List<Victim> victims = new ArrayList<>();
    if (nodes.isEmpty() && !fault.equals(FaultKind.PARTITION.word())) {
      victims.add(new Victim(anyNode(), Reach.OWN));
    }
    // A lone node is all nodes, and each client's own.
    if (!hitsAll || nodes.size() == 1) {
      victims.addAll(ofSome(run, onset, nodes));
    }
    if (hitsAll && kind.effect() == FaultKind.Effect.STOPS) {
      victims.addAll(ofAll(onset));
    }
    return new Strike(kind, fault, nodes, victims, hitsAll, successor, delay(kind, onset));
  }

  private static long delay(FaultKind kind, Onset onset) {
    if (kind != FaultKind.DISK_SLOW && kind != FaultKind.CLIENT_DELAY) {
      return Long.MAX_VALUE;
    }
    String name = kind == FaultKind.DISK_SLOW ? "syncMillis" : "delayMillis";
    return Events.fields(onset.invocation).get(name) instanceof Long millis
        ? millis * 1_000_000
        : 0;
  }

  /** Whether its nodes or clients take no part in the service while it lasts. */
  boolean removes() {
    return removes(kind, fault);
  }

  /**
   * The locks at which its harm would show: those of its holders, or of the clients that it hit.
   */
  List<String> locks() {
    return victims.stream()
        .map(Victim::part)
        .filter(it -> it.hold() != null || (kind.hitsClient() && it.who() != Who.CLIENT))
        .map(Part::lock)
        .toList();
  }

  static boolean removes(FaultKind kind, String fault) {
    return switch (kind) {
      case CLIENT_CUT, CLIENT_KILL, CLIENT_PAUSE -> true;
      default ->
          QualifiedName.isUnqualified(fault)
              && (kind.effect() == FaultKind.Effect.STOPS
                  || fault.equals(FaultKind.KILL.word())
                  || fault.equals(FaultKind.PARTITION.word()));
    };
  }

  private static List<String> isolated(List<String> nodes, List<String> voters, Entry proof) {
    List<?> cut =
        Events.fields(proof).get(FaultFields.LINKS) instanceof List<?> it ? it : List.of();
    return nodes.stream()
        .filter(node -> {
          long reached = voters.stream().filter(it -> !cut.contains(List.of(node, it))).count();
          return 2 * reached <= voters.size();
        })
        .toList();
  }

  private static List<Victim> ofClients(Onset onset) {
    List<Integer> hit = FaultFields.clients(Events.fields(onset.invocation));
    List<Victim> victims = new ArrayList<>();
    for (Part part : onset.clients) {
      if (hit.contains(part.client())) {
        victims.add(new Victim(part, Reach.OWN));
        victims.add(new Victim(part.asClient(), Reach.OWN));
      }
    }
    return victims;
  }

  /** A client that chooses its node may use any, so each fault of nodes may be one of its own. */
  private static List<Victim> ofSome(RunFacts run, Onset onset, List<String> nodes) {
    List<Victim> victims = new ArrayList<>();
    onset.nodes.stream()
        .filter(part -> nodes.contains(part.node()))
        .forEach(part -> victims.add(new Victim(part, Reach.OWN)));
    for (Part part : onset.clients) {
      boolean own = nodes.contains(part.node());
      if (part.who() != Who.CLIENT && (run.pinned() ? own : !nodes.isEmpty())) {
        victims.add(new Victim(part, Reach.OWN));
      }
      if (part.who() != Who.CLIENT && nodes.contains(onset.leader) && !(own && run.pinned())) {
        victims.add(new Victim(part, Reach.LEADER));
      }
    }
    return victims;
  }

  private static List<Victim> ofAll(Onset onset) {
    List<Victim> victims = new ArrayList<>();
    if (onset.writeAgeNanos <= RIGHT_AFTER_NANOS) {
      victims.add(new Victim(anyNode(), Reach.ALL));
    }
    onset.clients.stream()
        .filter(part -> part.who() != Who.CLIENT)
        .forEach(part -> victims.add(new Victim(part, Reach.ALL)));
    return victims;
  }

  private static Part anyNode() {
    return Part.ofNode("", Place.ANY);
  }
}
