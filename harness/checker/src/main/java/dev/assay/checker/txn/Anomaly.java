package dev.assay.checker.txn;

import dev.assay.checker.verdict.FailureGraph;
import java.util.List;

/**
 * An anomaly and the transactions that show it.
 *
 * @param sentence a summary, without a final period
 * @param sentences the explanation, one sentence per element; T1 is the first of the transactions
 * @param graph the explanation as a graph, if it is a cycle
 */
record Anomaly(
    AnomalyKind kind,
    String sentence,
    List<String> sentences,
    List<Integer> transactions,
    FailureGraph graph) {}
