package dev.assay.checker.access;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code access} guarantee on nodes that each belong to one user, named after the slash
 * in the key. The owner invokes {@code enter}, {@code write} and {@code leave}; other users invoke
 * {@code pry}. Each result is a map with {@code user} (the caller) and {@code found} ({@code done},
 * {@code refused} or {@code nothing}). After {@code listen}, a process is notified of each change
 * by a {@code watch} event. Anomalies:
 *
 * <ul>
 *   <li>{@code trespass}: a {@code pry} gains access to the node;
 *   <li>{@code overheard}: a process is notified about another user's node;
 *   <li>{@code locked-out}: a user is denied access to its own node;
 *   <li>{@code vanished}: a node is gone although its owner has not left;
 *   <li>{@code missed}: a listening process changes its node and is not notified before the
 *       response, unless it lost its connection during the change;
 *   <li>{@code twice}: a process is notified of a change to its own node that it did not make, or
 *       was already notified of.
 * </ul>
 *
 * <p>Each process is one sequential user, so its own entries determine its nodes and the
 * notifications it must receive. Time and memory are linear; the limits are ignored.
 */
public final class AccessChecker implements Checker {
  static final String NAME = "access";
  static final String TRESPASS = "trespass";
  static final String OVERHEARD = "overheard";
  static final String LOCKED_OUT = "locked-out";
  static final String VANISHED = "vanished";
  static final String MISSED = "missed";
  static final String TWICE = "twice";

  /** The notification that the owner receives for each kind of change. */
  private static final Map<String, String> CHANGES =
      Map.of("enter", "created", "write", "data-changed", "leave", "deleted");

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private static Guarantee evaluate(List<Entry> history) {
    Tally tally = new Tally(NAME, TRESPASS, OVERHEARD, LOCKED_OUT, VANISHED, MISSED, TWICE);
    AccessAudit audit = new AccessAudit(tally, new HashMap<>());
    for (Entry entry : history) {
      if (entry.type() == EntryType.EVENT
          && entry.actor() instanceof Actor.Client(int process, _)) {
        audit.of(process).events.put(entry.index(), entry);
      }
    }
    long refused = 0;
    for (OperationRecord operation : Operations.ofClients(history)) {
      refused += audit.did(operation) ? 1 : 0;
    }
    audit.unexplained();
    tally.doubtIf(
        refused == 0, "Too little was tested: no access to another user's znode was refused.");
    return tally.conclude(
        Map.of("refused", refused),
        "No user could access another user's znode (%d attempts refused); no owner was refused."
            .formatted(refused));
  }

  private static String owner(String key) {
    return key.substring(key.indexOf('/') + 1);
  }

  /** The events that one process received and the nodes that it owns. */
  private static final class Client {
    private final TreeMap<Long, Entry> events = new TreeMap<>();
    private final Set<Entry> explained = new HashSet<>();
    private final Map<String, OperationRecord> inside = new HashMap<>();
    private @Nullable OperationRecord listen;

    /** The events between an operation's invocation and completion. */
    private Collection<Entry> during(OperationRecord operation) {
      return events.subMap(operation.invokeIndex(), operation.returnIndex()).values();
    }
  }

  /** Checks operations in order. */
  private record AccessAudit(Tally tally, Map<Integer, Client> clients) {
    private Client of(int process) {
      return clients.computeIfAbsent(process, _ -> new Client());
    }

    /** Checks an operation and returns whether it was a refused {@code pry}. */
    private boolean did(OperationRecord operation) {
      if (!(operation.invoke().actor() instanceof Actor.Client(int process, _))) {
        return false;
      }
      Client client = of(process);
      String key = Objects.requireNonNullElse(operation.invoke().key(), "");
      Object found = operation.ok() ? "" + Events.fields(operation.lastEntry()).get("found") : "";
      String f = operation.f();
      if (f.equals("listen") && found.equals("done")) {
        client.listen = operation;
      } else if (f.equals("pry") && found.equals("done")) {
        note(
            TRESPASS,
            "was allowed to access znode %s, which belongs to another user, %s"
                .formatted(key, owner(key)),
            operation);
      } else if (CHANGES.containsKey(f)) {
        own(client, f, key, found, operation);
      }
      return f.equals("pry") && found.equals("refused");
    }

    private void own(Client client, String f, String key, Object found, OperationRecord operation) {
      OperationRecord entered = client.inside.get(key);
      if (found.equals("refused")) {
        note(LOCKED_OUT, "was refused, although the caller owns znode " + key, operation);
      } else if (found.equals("nothing") && entered != null) {
        client.inside.remove(key);
        String what =
            "did not find znode %s, which the same client had created and not deleted"
                .formatted(key);
        note(VANISHED, what, entered, operation);
      } else if (found.equals("done") && f.equals("enter")) {
        client.inside.put(key, operation);
      } else if (found.equals("done") && f.equals("leave")) {
        client.inside.remove(key);
      }
      Collection<Entry> during = client.during(operation);
      Optional<Entry> notification =
          during.stream()
              .filter(event ->
                  key.equals(event.key())
                      && Objects.equals(CHANGES.get(f), Events.fields(event).get("change")))
              .findFirst();
      notification.ifPresent(client.explained::add);
      OperationRecord listen = client.listen;
      boolean whole = during.stream().noneMatch(event -> event.f().equals("session"));
      if (listen != null
          && Objects.equals(listen.session(), operation.session())
          && found.equals("done")
          && whole
          && notification.isEmpty()) {
        String what =
            "changed znode %2$s, but its client, which was watching the znode, got no %1$s event"
                .formatted(CHANGES.get(f), key);
        note(MISSED, what, listen, operation);
      }
    }

    /** Reports notifications that should not have been delivered. */
    private void unexplained() {
      clients.forEach((process, client) -> {
        for (Entry event : client.events.values()) {
          String key = Objects.requireNonNullElse(event.key(), "");
          if (!event.f().equals("watch") || !key.contains("/")) {
            continue;
          }
          if (!owner(key).equals("p" + process)) {
            tally.violation(
                OVERHEARD,
                event.index(),
                () -> notified(event, "which only user %s may watch".formatted(owner(key))));
          } else if (!client.explained.contains(event)) {
            tally.violation(
                TWICE,
                event.index(),
                () ->
                    notified(event, "but that change never happened or had already been reported"));
          }
        }
      });
    }

    private static Explanation notified(Entry event, String flaw) {
      String sentence =
          "%s was notified of a change to znode %s, %s"
              .formatted(event.actor().name(), event.key(), flaw);
      return Explanation.of("%s", sentence).then("%s.", sentence).showing(event);
    }

    private void note(String anomaly, String what, OperationRecord... operations) {
      OperationRecord last = operations[operations.length - 1];
      Explanation explanation = Explanation.of("%s %s", last, what).then("%s %s.", last, what);
      tally.violation(anomaly, last, () -> explanation.showing(operations));
    }
  }
}
