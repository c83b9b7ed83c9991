package dev.assay.checker.barrier;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code barrier} guarantee on rounds with {@code enter}, {@code pass}, {@code leave}
 * and {@code exit} (value: a map with the {@code party} number and the count of {@code parties}).
 * Clients retry {@code pass} and {@code exit} until they succeed. Anomalies:
 *
 * <ul>
 *   <li>{@code entered-early}: a party passed before all parties had begun to enter;
 *   <li>{@code left-early}: a party exited before another had begun to leave, and the other's node
 *       provably existed: its {@code enter} was acknowledged before the exit began, and after the
 *       exit either its own {@code leave} deleted the node or its session invoked an operation that
 *       was acknowledged.
 * </ul>
 *
 * <p>A party that loses its session loses its node, and the others may then exit, so one of these
 * two proofs is required. A party that has not definitely entered may always be absent; one whose
 * {@code enter} has an unknown outcome may be present.
 *
 * <p>The time per round is quadratic in its parties; the limits are ignored.
 */
public final class BarrierChecker implements Checker {
  static final String NAME = "barrier";
  private static final String ENTERED_EARLY = "entered-early";
  private static final String LEFT_EARLY = "left-early";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> new Audit(Operations.ofClients(history)).evaluate());
  }

  private static final class Audit {
    private final Tally tally = new Tally(NAME, ENTERED_EARLY, LEFT_EARLY);
    private final List<OperationRecord> operations;

    /** By session: the acknowledged operation that was invoked last. */
    private final Map<String, OperationRecord> lastSigns = new HashMap<>();

    private long passed;
    private long exited;
    private long proven;

    private Audit(List<OperationRecord> operations) {
      this.operations = operations;
      for (OperationRecord operation : operations) {
        String session = operation.session();
        if (operation.ok() && session != null && !session.isEmpty()) {
          lastSigns.put(session, operation);
        }
      }
    }

    private Guarantee evaluate() {
      for (Map.Entry<String, List<OperationRecord>> key : Operations.byKey(operations).entrySet()) {
        Round round = Round.of(key.getKey(), key.getValue());
        for (OperationRecord pass : round.passes()) {
          passed++;
          lookForEntry(round, pass);
        }
        for (OperationRecord exit : round.exits()) {
          exited++;
          round.byNumber().values().forEach(party -> lookForLeaving(round, party, exit));
        }
      }
      tally.doubtIf(
          passed == 0 || proven == 0, "In no round did all parties enter and leave the barrier.");
      return tally.conclude(
          Map.of("passed", passed, "exited", exited, "hadBegunToLeave", proven),
          "No party passed or left the barrier early (%d passes, %d exits)."
              .formatted(passed, exited));
    }

    private void lookForEntry(Round round, OperationRecord pass) {
      TreeSet<Long> begun = new TreeSet<>();
      round.byNumber().values().stream()
          .filter(party -> party.begunToEnter(pass.returnIndex()))
          .forEach(party -> begun.add(party.number()));
      if (begun.size() < round.size()) {
        tally.violation(ENTERED_EARLY, pass, () -> enteredEarly(round, pass, begun));
      }
    }

    private static Explanation enteredEarly(Round round, OperationRecord pass, Set<Long> begun) {
      return Explanation.of(
              "%s passed the barrier%s too early: only %d of %d parties had begun to enter",
              Words.who(pass), Words.of(round.key()), begun.size(), round.size())
          .then("By %s, only the parties numbered %s had begun to enter.", Words.end(pass), begun)
          .then(
              "However, %s was acknowledged, although no party may pass until all %d have"
                  + " begun to enter.",
              pass, round.size())
          .broken(pass, "%d of %d parties had begun to enter", begun.size(), round.size());
    }

    private void lookForLeaving(Round round, Round.Party party, OperationRecord exit) {
      OperationRecord enter = party.enter();
      OperationRecord leave = party.firstLeave();
      if (enter == null || enter.returnIndex() > exit.invokeIndex()) {
        return;
      }
      if (leave != null && leave.invokeIndex() < exit.returnIndex()) {
        proven++;
        return;
      }
      OperationRecord proof = proof(enter, leave, exit.returnIndex());
      if (proof != null) {
        tally.violation(
            LEFT_EARLY, exit, () -> leftEarly(round, party.number(), enter, exit, proof));
      }
    }

    /** An operation that proves the node still existed when the exit completed, or null. */
    private @Nullable OperationRecord proof(
        OperationRecord enter, @Nullable OperationRecord leave, long exited) {
      if (leave != null && leave.ok()) {
        return leave;
      }
      String session = enter.session();
      boolean known = session != null && session.equals(enter.invoke().session());
      OperationRecord sign = known ? lastSigns.get(session) : null;
      return sign != null && sign.invokeIndex() > exited ? sign : null;
    }

    private static Explanation leftEarly(
        Round round,
        long party,
        OperationRecord enter,
        OperationRecord exit,
        OperationRecord proof) {
      return Explanation.of(
              "%s exited the barrier%s too early: no party may exit until every party has asked to"
                  + " leave, and party %d had not asked",
              Words.who(exit), Words.of(round.key()), party)
          .then("Party %d (%s) entered, %s.", party, Words.who(enter), Words.when(enter))
          .then(
              "Party %d was still in the barrier: its later %s operation in session %s, %s,"
                  + " succeeded.",
              party, proof.f(), proof.session(), Words.when(proof))
          .then("However, %s found the barrier empty before party %d asked to leave.", exit, party)
          .known(enter, "party %d is inside", party)
          .known(proof, "party %d is still inside", party)
          .broken(exit, "the exit must wait for party %d", party);
    }
  }

  /** One round of {@code size} parties: those that acted, and acknowledged passes and exits. */
  record Round(
      String key,
      long size,
      TreeMap<Long, Party> byNumber,
      List<OperationRecord> passes,
      List<OperationRecord> exits) {
    static Round of(String key, List<OperationRecord> operations) {
      long size = Values.number(operations.getFirst().invoke(), "parties");
      Round round = new Round(key, size, new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
      operations.forEach(round::add);
      return round;
    }

    private void add(OperationRecord operation) {
      long number = Values.number(operation.invoke(), "party");
      Party party =
          byNumber.computeIfAbsent(
              number, _ -> new Party(number, new ArrayList<>(), new ArrayList<>()));

      switch (operation.f()) {
        case "enter" -> keep(operation, party.enters(), !operation.failed());
        case "pass" -> keep(operation, passes, operation.ok());
        case "leave" -> keep(operation, party.leaves(), !operation.failed());
        case "exit" -> keep(operation, exits, operation.ok());
        default ->
            throw HistoryException.unknown(
                operation.invoke(), "a barrier supports enter, pass, leave and exit");
      }
    }

    private static void keep(OperationRecord operation, List<OperationRecord> where, boolean does) {
      if (does) {
        where.add(operation);
      }
    }

    /** One party's attempts to enter and leave, in order, without the failed ones. */
    record Party(long number, List<OperationRecord> enters, List<OperationRecord> leaves) {

      /** Whether the party had begun to enter before this index. */
      boolean begunToEnter(long index) {
        return !enters.isEmpty() && enters.getFirst().invokeIndex() < index;
      }

      /** The acknowledged enter; null unless the party is known to have entered exactly once. */
      @Nullable OperationRecord enter() {
        return enters.size() == 1 && enters.getFirst().ok() ? enters.getFirst() : null;
      }

      @Nullable OperationRecord firstLeave() {
        return leaves.isEmpty() ? null : leaves.getFirst();
      }
    }
  }
}
