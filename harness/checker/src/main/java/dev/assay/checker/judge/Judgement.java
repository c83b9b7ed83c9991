package dev.assay.checker.judge;

import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.MetGap;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * What a history proves, and what it exercised.
 *
 * @param verdict the merged verdict of all guarantees: invalid over unknown over valid
 * @param reason one sentence, from the earliest safety violation or else the most serious result
 * @param operations client operations by kind and outcome, during and outside faults
 * @param faultsAskedFor the fault kinds that the run was asked to inject
 * @param faults the fault counts by kind
 * @param leaders each observed pair of a leader and its epoch once, in order
 * @param outageWarning present if the run is valid, but no operation succeeded under its faults
 * @param gaps on virtual time, where the emulation answered differently from Linux
 */
public record Judgement(
    Verdict verdict,
    String reason,
    List<Guarantee> guarantees,
    List<OperationTally> operations,
    List<String> faultsAskedFor,
    List<FaultTally> faults,
    List<LeaderSeen> leaders,
    Optional<String> outageWarning,
    List<MetGap> gaps) {
  public Judgement {
    gaps = List.copyOf(gaps);
    guarantees = List.copyOf(guarantees);
    operations = List.copyOf(operations);
    faultsAskedFor = List.copyOf(faultsAskedFor);
    faults = List.copyOf(faults);
    leaders = List.copyOf(leaders);
  }

  /** The graph of the first violated guarantee that has one; empty if none does. */
  public FailureGraph graph() {
    return ReportOrder.violations(guarantees).stream()
        .map(Guarantee::graph)
        .filter(graph -> !graph.isEmpty())
        .findFirst()
        .orElse(FailureGraph.NONE);
  }

  /** The outcomes of all client operations. */
  public OperationTally.Outcomes operationsInAll() {
    return operations.stream()
        .map(OperationTally::total)
        .reduce(OperationTally.Outcomes.NONE, OperationTally.Outcomes::plus);
  }

  public int faultsBegun() {
    return faults.stream().mapToInt(FaultTally::asked).sum();
  }

  /** How many faults were proven to be in effect, of all kinds. */
  public int faultsProven() {
    return faults.stream().mapToInt(FaultTally::proven).sum();
  }

  public List<String> kindsProven() {
    return faults.stream().filter(fault -> fault.proven() > 0).map(FaultTally::kind).toList();
  }
}
