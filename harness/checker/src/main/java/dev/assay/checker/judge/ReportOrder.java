package dev.assay.checker.judge;

import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.run.MissedTraffic;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Arranges guarantees for a reader. JSON keeps the checkers' order and whole explanations. */
public final class ReportOrder {
  /** The most history entries in a counterexample that counts as short: ten operations. */
  private static final int SHORT = 20;

  private enum Rank {
    SAFETY,
    /** A node's exit explains the deadlines that were missed. */
    EXIT,
    LIVENESS,
    NO_COUNTEREXAMPLE,
    /** What a gap of the emulation has broken explains the other unknown verdicts. */
    GAP,
    /** Faults that missed the servers' traffic explain the other unknown verdicts. */
    MISSED_TRAFFIC,
    UNKNOWN,
    VALID
  }

  private ReportOrder() {}

  /**
   * The guarantees, led by the one that gives the verdict its reason. Within a rank, the {@link
   * Earliest} violation comes first, then short counterexamples; other ties keep their order.
   */
  public static List<Guarantee> of(List<Guarantee> guarantees) {
    return guarantees.stream()
        .sorted(
            Comparator.comparing(ReportOrder::rank)
                .thenComparingLong(Earliest::index)
                .thenComparing(each -> each.evidence().size() > SHORT))
        .toList();
  }

  /** The violated guarantees, in the order of {@link #of}. */
  public static List<Guarantee> violations(List<Guarantee> guarantees) {
    return of(guarantees).stream().filter(each -> each.verdict() == Verdict.INVALID).toList();
  }

  /** Whether the guarantee that gives the verdict its reason has this detail. */
  public static boolean leadsWith(List<Guarantee> guarantees, String detail) {
    return of(guarantees).stream().limit(1).anyMatch(it -> it.details().containsKey(detail));
  }

  private static Rank rank(Guarantee guarantee) {
    if (guarantee.verdict() == Verdict.VALID) {
      return Rank.VALID;
    }
    if (guarantee.verdict() == Verdict.UNKNOWN) {
      if (guarantee.details().containsKey(GapExcuses.DETAIL)) {
        return Rank.GAP;
      }
      return guarantee.details().containsKey(MissedTraffic.DETAIL)
          ? Rank.MISSED_TRAFFIC
          : Rank.UNKNOWN;
    }
    if (guarantee.evidence().isEmpty()) {
      return Rank.NO_COUNTEREXAMPLE;
    }
    if (guarantee.name().equals("survives")) {
      return Rank.EXIT;
    }
    return Judge.LIVENESS.contains(guarantee.name()) ? Rank.LIVENESS : Rank.SAFETY;
  }

  /**
   * Like {@link #of}, for one continuous text: an explanation repeats neither its own reason, nor
   * an earlier explanation, nor the faults and leader changes listed there. A counterexample keeps
   * the steps that it shares with a different one.
   */
  public static List<Guarantee> withoutRepeats(List<Guarantee> guarantees) {
    Map<List<String>, String> explained = new HashMap<>();
    Set<Remark> listed = new HashSet<>();
    List<Guarantee> all = new ArrayList<>();
    for (Guarantee each : of(guarantees)) {
      List<String> proof = new ArrayList<>(each.proof());
      proof.remove(each.reason());
      List<Remark> remarks = new ArrayList<>(each.remarks());
      String same =
          proof.isEmpty() && remarks.stream().allMatch(Circumstance.class::isInstance)
              ? null
              : explained.putIfAbsent(each.story(), each.name());
      // Further steps of a stretch need its heading again.
      boolean newSteps =
          remarks.stream().anyMatch(it -> it instanceof Circumstance.Step && !listed.contains(it));
      remarks.removeIf(it ->
          it instanceof Circumstance
              && !listed.add(it)
              && !(newSteps && it instanceof Circumstance.Stretch));
      all.add(
          same == null
              ? each.explained(proof, remarks)
              : each.explained(
                  List.of("The explanation is the same as for " + same + "."), List.of()));
    }
    return all;
  }
}
