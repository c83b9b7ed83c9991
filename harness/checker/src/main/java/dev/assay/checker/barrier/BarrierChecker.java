package dev.assay.checker.barrier;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Judging;
import dev.assay.checker.verdict.Story;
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
 * Guarantee {@code barrier}, of rounds with {@code enter}, {@code pass}, {@code leave} and {@code
 * exit} (value of each: a map with the number of the {@code party}, and how many {@code parties}
 * there are). Passing and exiting are tried until they succeed. The anomalies:
 *
 * <ul>
 *   <li>{@code entered-early}: a party passed before all parties had begun to enter;
 *   <li>{@code left-early}: a party exited before another one had begun to leave, whose node was
 *       surely there: its {@code enter} was acknowledged before the exit began, and after the exit
 *       its node was taken away by its own {@code leave}, or its session was alive, since an
 *       operation of the same session that was invoked then was acknowledged.
 * </ul>
 *
 * A worked example of two parties, time going down:
 *
 * <pre>
 *   session a   enter 0, pass 0, leave 0
 *   session a   exit 0, acknowledged
 *   session b   leave 1, acknowledged      left-early: node 1 had been there all the time
 * </pre>
 *
 * <p>When the session of a party is lost its node goes, and others may exit: that says nothing
 * about them, so nothing is concluded without one of the two proofs. A party that has not entered
 * for certain may always be absent; and one whose {@code enter} is of unknown outcome may be there.
 *
 * <p>It takes time for each round that grows with the square of its parties; the limits have no
 * bearing on it.
 */
public final class BarrierChecker implements Checker {
  static final String NAME = "barrier";
  private static final String ENTERED_EARLY = "entered-early";
  private static final String LEFT_EARLY = "left-early";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Judging.of(NAME, () -> new Audit(Operations.ofClients(history)).judge());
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
        if (operation.outcome() == EntryType.OK && session != null && !session.isEmpty()) {
          lastSigns.put(session, operation);
        }
      }
    }

    private Guarantee judge() {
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
      tally.doubtIf(passed == 0 || proven == 0, "No round was entered and left by all.");
      return tally.conclude(
          Map.of("passed", passed, "exited", exited, "hadBegunToLeave", proven),
          "Of %d parties that passed and %d that exited none was early.".formatted(passed, exited));
    }

    private void lookForEntry(Round round, OperationRecord pass) {
      TreeSet<Long> begun = new TreeSet<>();
      for (Round.Party party : round.byNumber().values()) {
        if (party.begunToEnter(pass.returnIndex())) {
          begun.add(party.number());
        }
      }
      if (begun.size() < round.size()) {
        tally.violation(ENTERED_EARLY, () -> enteredEarly(round, pass, begun));
      }
    }

    private static Story enteredEarly(Round round, OperationRecord pass, Set<Long> begun) {
      return Story.of(
              "%s passed the barrier%s, of %d parties, when only %s had begun to enter",
              Words.who(pass), Words.of(round.key()), round.size(), begun)
          .then(
              "Let the parties %s begin to enter before %s, and no others.", begun, Words.end(pass))
          .then("However, %s is acknowledged, and there are %d parties.", pass, round.size())
          .broken(pass, "%d of %d parties had begun to enter", begun.size(), round.size());
    }

    private void lookForLeaving(Round round, Round.Party party, OperationRecord exit) {
      OperationRecord enter = party.enter();
      OperationRecord leave = party.firstLeave();
      if (enter == null || enter.returnIndex() > exit.invoke().index()) {
        return;
      }
      if (leave != null && leave.invoke().index() < exit.returnIndex()) {
        proven++;
        return;
      }
      OperationRecord proof = proof(enter, leave, exit.returnIndex());
      if (proof != null) {
        tally.violation(LEFT_EARLY, () -> leftEarly(round, party.number(), enter, exit, proof));
      }
    }

    /** An operation that shows that the node was there when the exit was over. */
    private @Nullable OperationRecord proof(
        OperationRecord enter, @Nullable OperationRecord leave, long exited) {
      if (leave != null && leave.outcome() == EntryType.OK) {
        return leave;
      }
      String session = enter.session();
      boolean known = session != null && session.equals(enter.invoke().session());
      OperationRecord sign = known ? lastSigns.get(session) : null;
      return sign != null && sign.invoke().index() > exited ? sign : null;
    }

    private static Story leftEarly(
        Round round,
        long party,
        OperationRecord enter,
        OperationRecord exit,
        OperationRecord proof) {
      return Story.of(
              "%s exited from the barrier%s when party %d had not begun to leave",
              Words.who(exit), Words.of(round.key()), party)
          .then("Let party %d (%s) enter, %s.", party, Words.who(enter), Words.when(enter))
          .then(
              "Then let it be there all the time: its %s of session %s, %s, is acknowledged.",
              proof.invoke().f(), proof.session(), Words.when(proof))
          .then("However, %s finds nobody, before party %d begins to leave.", exit, party)
          .known(enter, "party %d is inside", party)
          .known(proof, "party %d is inside still", party)
          .broken(exit, "it must wait for party %d", party);
    }
  }

  /**
   * What a history says of one round.
   *
   * @param size how many parties there are
   * @param byNumber those that did something
   * @param passes the acknowledged ones
   * @param exits the acknowledged ones
   */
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
      boolean failed = operation.outcome() == EntryType.FAIL;
      boolean ok = operation.outcome() == EntryType.OK;
      switch (operation.invoke().f()) {
        case "enter" -> keep(operation, party.enters(), !failed);
        case "pass" -> keep(operation, passes, ok);
        case "leave" -> keep(operation, party.leaves(), !failed);
        case "exit" -> keep(operation, exits, ok);
        default ->
            throw HistoryException.unknown(
                operation.invoke(), "a barrier knows enter, pass, leave and exit");
      }
    }

    private static void keep(OperationRecord operation, List<OperationRecord> where, boolean does) {
      if (does) {
        where.add(operation);
      }
    }

    /**
     * What one party did in a round, in order.
     *
     * @param enters its attempts to enter that did not fail
     * @param leaves its attempts to leave that did not fail
     */
    record Party(long number, List<OperationRecord> enters, List<OperationRecord> leaves) {

      /** Whether it had begun to enter before this position. */
      boolean begunToEnter(long index) {
        return !enters.isEmpty() && enters.getFirst().invoke().index() < index;
      }

      /**
       * The attempt that was acknowledged; null if it is not known to have entered, or how often.
       */
      @Nullable OperationRecord enter() {
        return enters.size() == 1 && enters.getFirst().outcome() == EntryType.OK
            ? enters.getFirst()
            : null;
      }

      @Nullable OperationRecord firstLeave() {
        return leaves.isEmpty() ? null : leaves.getFirst();
      }
    }
  }
}
