package dev.assay.checker.ephemeral;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.ephemeral.SessionLives.SessionLife;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code ephemerals} guarantee: an ephemeral node exists exactly as long as its session,
 * and an active session does not expire. The package documentation defines the operations and
 * anomalies.
 *
 * <p>Time grows with the length of the history and of its lists, memory with the number of nodes.
 */
public final class EphemeralChecker implements Checker {
  /** The field of an {@code expired} event with the age of the last acknowledged renewal. */
  public static final String RENEWED = "renewedMillis";

  private static final double EARLY = 0.7;

  /** Estimated memory per node and per operation. */
  private static final long NODE_BYTES = 300;

  private static final long OPERATION_BYTES = 100;

  private final Terms terms;

  private EphemeralChecker(Terms terms) {
    this.terms = terms;
  }

  /** A checker for ephemeral nodes. */
  public EphemeralChecker() {
    this(Terms.NODES);
  }

  /**
   * Checks the {@code membership} guarantee on groups whose members are ephemeral nodes. Under the
   * group's key, {@code join} acts as {@code own} and {@code members} as {@code list}; {@code quit}
   * removes a member without ending its session.
   */
  public static EphemeralChecker ofMembers() {
    return new EphemeralChecker(Terms.MEMBERS);
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(terms.guarantee(), () -> new Walk(history, terms, limits).evaluate());
  }

  private static final class Walk {
    private final List<Entry> history;
    private final Meter meter;
    private final Terms terms;
    private final Tally tally;
    private final EphemeralFindings explain;
    private final SessionLives lives;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final List<OperationRecord> lists = new ArrayList<>();
    private final FinalPhase end;
    private long held;
    private long gone;
    private long expiries;

    private Walk(List<Entry> history, Terms terms, Limits limits) {
      this.history = history;
      this.terms = terms;
      this.tally = new Tally(terms.guarantee(), "vanished", "survives", "expired-early");
      this.explain = new EphemeralFindings(terms);
      this.lives = new SessionLives(terms);
      this.meter = Meter.start(limits, history.stream().filter(this::isList).count(), "lists");
      this.end = FinalPhase.of(history, lives);
    }

    private boolean isList(Entry entry) {
      return entry.type() == EntryType.OK && entry.f().equals(terms.list());
    }

    private Guarantee evaluate() {
      boolean decided =
          tally.within(() -> {
            List<OperationRecord> operations = Operations.ofClients(history);
            history.forEach(lives::line);
            operations.forEach(this::collect);
            watchExpiries(operations);
            lookThroughLists();
          });
      if (decided && !tally.violated() && !lists.isEmpty()) {
        gone = nodes.values().stream().filter(this::lookedForAfterItsEnd).count();
      }
      tally.doubtIf(held == 0 || gone == 0, vacuous());
      tally.add("nodes", nodes.size());
      tally.add("lists", lists.size());
      tally.add("sessions", lives.count());
      tally.add("sessionsLeft", lives.left());
      tally.add("expiriesTimed", expiries);
      return tally.conclude(
          Map.of("hadToBeThere", held, "hadToBeGone", gone),
          ("All %d listings show every znode of a live session and no znode of an ended session (%d"
                  + " znodes, %d sessions).")
              .formatted(lists.size(), nodes.size(), lives.count()));
    }

    private String vacuous() {
      return "Too little was tested: no listing %s (znodes: %d, listings: %d)."
          .formatted(
              held == 0
                  ? "ran between a znode's creation and a later successful request of its session"
                  : "began after a znode's session was closed, and no listing in the final phase"
                      + " began after a znode's session was due to expire",
              nodes.size(),
              lists.size());
    }

    private void collect(OperationRecord operation) {
      Entry invoke = operation.invoke();
      if (!terms.known().contains(invoke.f())) {
        throw HistoryException.unknown(
            invoke, "expected one of: " + String.join(", ", new TreeSet<>(terms.known())));
      }
      meter.hold(OPERATION_BYTES);
      lives.operation(operation);
      if (invoke.f().equals(terms.own())) {
        own(operation);
      } else if (invoke.f().equals(terms.drop()) && !operation.failed()) {
        nodes.computeIfPresent(
            String.valueOf(invoke.value()), (_, node) -> node.dropped(operation));
      } else if (invoke.f().equals(terms.list()) && operation.ok()) {
        lists.add(operation);
      }
    }

    private void own(OperationRecord operation) {
      Object id = operation.invoke().value();
      if (id == null) {
        throw HistoryException.at(
            operation.invoke(),
            "the operation '%s' has no value; the value must identify its znode or member",
            terms.own());
      }
      meter.hold(NODE_BYTES);
      Node node = new Node(String.valueOf(id), operation, null);
      if (nodes.put(node.id(), node) != null) {
        throw HistoryException.at(
            operation.invoke(), "the id %s was used before; ids must be unique", id);
      }
    }

    /** Scans in history order to know each session's last sign of life before it expires. */
    private void watchExpiries(List<OperationRecord> operations) {
      Map<Long, OperationRecord> owns = new HashMap<>();
      for (OperationRecord operation : operations) {
        if (operation.f().equals(terms.own()) && operation.ok()) {
          owns.put(operation.returnIndex(), operation);
        }
      }
      Map<String, OperationRecord> last = new HashMap<>();
      for (Entry entry : history) {
        OperationRecord own = owns.get(entry.index());
        String session = own == null ? null : own.session();
        if (own != null && session != null) {
          last.put(session, own);
        }
        if (SessionLives.isSession(entry, "expired")) {
          expired(entry, last);
        }
      }
    }

    private void expired(Entry event, Map<String, OperationRecord> last) {
      String session = SessionLives.named(event);
      if (session != null && Events.fields(event).get(RENEWED) instanceof Long millis) {
        SessionLife life = lives.of(session);
        timed(life, millis, event, () -> explain.expiredAfterRenewal(life, millis, event));
        return;
      }
      OperationRecord own = session == null ? null : last.get(session);
      if (own == null || session == null || own.invoke().time() < 0) {
        return;
      }
      SessionLife life = lives.of(session);
      double passedMillis = (event.time() - own.invoke().time()) / 1e6;
      timed(life, passedMillis, event, () -> explain.expiredEarly(life, own, event));
    }

    private void timed(SessionLife life, double millis, Entry event, Supplier<Explanation> why) {
      if (life.timeoutMillis >= 0) {
        expiries++;
        if (millis < EARLY * life.timeoutMillis) {
          tally.violation("expired-early", event.index(), why);
        }
      }
    }

    /**
     * Checks each list against the nodes that may be due in it. A node becomes due when it is
     * acknowledged and is dropped after its session's last sign of life.
     */
    private void lookThroughLists() {
      ArrayDeque<Node> waiting = new ArrayDeque<>();
      nodes.values().stream()
          .filter(node -> node.acknowledged() && node.session() != null)
          .sorted(Comparator.comparingLong(node -> node.own().returnIndex()))
          .forEach(waiting::add);
      List<Node> due = new ArrayList<>();
      for (OperationRecord list : lists) {
        long begun = list.invokeIndex();
        while (!waiting.isEmpty() && waiting.getFirst().own().returnIndex() < begun) {
          due.add(waiting.removeFirst());
        }
        due.removeIf(node -> !life(node).livedAfter(begun));
        Set<String> shown = shown(list);
        lookForVanished(list, due, shown);
        lookForSurvivors(list, shown);
        meter.step();
      }
    }

    private void lookForVanished(OperationRecord list, List<Node> due, Set<String> shown) {
      for (Node node : due) {
        SessionLife life = life(node);
        OperationRecord sign = life.lastSign;
        if (sign != null
            && life.livedAfter(list.returnIndex())
            && node.belongsTo(list)
            && node.untouchedAt(list.returnIndex())) {
          held++;
          if (!shown.contains(node.id())) {
            tally.violation("vanished", list, () -> explain.vanished(node, list, sign));
          }
        }
      }
    }

    private SessionLife life(Node node) {
      return lives.of(Objects.requireNonNull(node.session(), node.id()));
    }

    private static Set<String> shown(OperationRecord list) {
      if (list.lastEntry().value() instanceof List<?> ids) {
        Set<String> shown = new LinkedHashSet<>();
        ids.forEach(id -> shown.add(String.valueOf(id)));
        return shown;
      }
      throw HistoryException.at(list.lastEntry(), "a list operation must return a list of ids");
    }

    private void lookForSurvivors(OperationRecord list, Set<String> shown) {
      for (String id : shown) {
        Node node = nodes.get(id);
        if (node == null || !node.belongsTo(list)) {
          continue;
        }
        OperationRecord drop = droppedBefore(node, list);
        OperationRecord left = leftBefore(node, list);
        Entry expired = expiredBefore(node, list);
        if (drop != null) {
          tally.violation("survives", list, () -> explain.survivesDropping(node, drop, list));
        } else if (left != null) {
          tally.violation("survives", list, () -> explain.survivesLeaving(node, left, list));
        } else if (expired != null) {
          tally.violation("survives", list, () -> explain.survivesExpiry(node, expired, list));
        } else {
          end.check(node, list, tally, explain);
        }
      }
    }

    private static @Nullable OperationRecord droppedBefore(Node node, OperationRecord list) {
      OperationRecord drop = node.drop();
      boolean gone =
          drop != null
              && node.acknowledged()
              && drop.ok()
              && drop.returnIndex() < list.invokeIndex();
      return gone ? drop : null;
    }

    private @Nullable OperationRecord leftBefore(Node node, OperationRecord list) {
      String session = node.session();
      OperationRecord left = session == null ? null : lives.of(session).left;
      return left != null && left.returnIndex() < list.invokeIndex() ? left : null;
    }

    private @Nullable Entry expiredBefore(Node node, OperationRecord list) {
      String session = node.session();
      Entry expired = session == null ? null : lives.of(session).expired;
      return expired != null && expired.index() < list.invokeIndex() ? expired : null;
    }

    private boolean lookedForAfterItsEnd(Node node) {
      OperationRecord last = lists.getLast();
      return node.acknowledged() && (leftBefore(node, last) != null || end.reached(node, last));
    }
  }

  /**
   * The end of a run: the clients of the main phase are gone and the system is serving, so each of
   * their sessions must end by its own deadline.
   */
  record FinalPhase(
      SessionLives lives, @Nullable Entry healed, @Nullable Entry serving, long begin) {
    private static final long ROOM_MILLIS = 3_000;
    private static final int TIMEOUTS = 2;

    static FinalPhase of(List<Entry> history, SessionLives lives) {
      return new FinalPhase(
          lives,
          Events.of(history, Events.HEALED).findFirst().orElse(null),
          serving(history),
          Events.finalPhase(history));
    }

    /** The recovery from a crash state records that it has served only after its final phase. */
    private static @Nullable Entry serving(List<Entry> history) {
      String event = Events.crashes(history).isEmpty() ? Events.SERVING : Events.PHASE;
      return Events.of(history, event).reduce((first, last) -> last).orElse(null);
    }

    /** Reports a node that a list still shows after its session must have ended. */
    void check(Node node, OperationRecord list, Tally tally, EphemeralFindings explain) {
      Entry gone = gone(node);
      if (gone != null && serving != null && reached(node, list)) {
        long millis = allowedMillis(node);
        tally.violation(
            "survives", list, () -> explain.survivesTheEnd(node, gone, serving, millis, list));
      }
    }

    /** Whether the session of a node must have ended when a list began. */
    boolean reached(Node node, OperationRecord list) {
      Entry gone = gone(node);
      Entry look = list.invoke();
      if (gone == null || serving == null || look.index() < begin || look.time() < 0) {
        return false;
      }
      long from = Math.max(gone.time(), serving.time());
      return lives.timeoutMillis(node.session()) >= 0
          && look.index() > serving.index()
          && (look.time() - from) / 1e6 > allowedMillis(node);
    }

    private long allowedMillis(Node node) {
      return TIMEOUTS * lives.timeoutMillis(node.session()) + ROOM_MILLIS;
    }

    /** The entry by which a node's client was gone for good; null if there is none. */
    private @Nullable Entry gone(Node node) {
      String session = node.session();
      OperationRecord ended = session == null ? null : lives.of(session).ended;
      if (ended != null) {
        return ended.lastEntry();
      }
      if (healed == null || node.own().invokeIndex() >= healed.index()) {
        return null;
      }
      return lives.silentAfter(healed.index(), node) ? healed : null;
    }
  }
}
