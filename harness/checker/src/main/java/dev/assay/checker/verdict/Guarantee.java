package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of checking one guarantee.
 *
 * @param name the conventional name, such as {@code linearizable} or {@code durable}
 * @param anomaly if invalid, the kind of violation, such as {@code lost}; otherwise empty
 * @param reason one sentence: what was found, or why the verdict is unknown
 * @param story if invalid, the minimal counterexample, one sentence per element; if unknown, what
 *     is missing, when that is more than one thing
 * @param evidence the history entries that show the violation, in order
 * @param details machine-readable figures and the witness, with values as in {@link Entry#value}
 * @param graph if invalid, the counterexample as a graph, where there is one
 * @param known if invalid, annotations on entries of the evidence
 * @param proofLength how many sentences of the story lead to its conclusion; the rest are remarks
 */
public record Guarantee(
    String name,
    Verdict verdict,
    String anomaly,
    String reason,
    List<String> story,
    List<Entry> evidence,
    Map<String, Object> details,
    FailureGraph graph,
    List<KnownThen> known,
    int proofLength) {
  /** Begins the reason of a valid result that the history gave no chance to fail. */
  public static final String NOT_TESTED = "Not tested: ";

  private static final String SUSPECTED = "suspected";

  public Guarantee {
    story = List.copyOf(story);
    evidence = List.copyOf(evidence);
    details = new TreeMap<>(details);
    known = List.copyOf(known);
    proofLength = Math.clamp(proofLength, 0, story.size());
  }

  /** A result whose story has no remarks. */
  public Guarantee(
      String name,
      Verdict verdict,
      String anomaly,
      String reason,
      List<String> story,
      List<Entry> evidence,
      Map<String, Object> details,
      FailureGraph graph,
      List<KnownThen> known) {
    this(name, verdict, anomaly, reason, story, evidence, details, graph, known, story.size());
  }

  /** A result without a graph or annotations. */
  public Guarantee(
      String name,
      Verdict verdict,
      String anomaly,
      String reason,
      List<String> story,
      List<Entry> evidence,
      Map<String, Object> details) {
    this(name, verdict, anomaly, reason, story, evidence, details, FailureGraph.NONE, List.of());
  }

  public static Guarantee valid(String name, String reason, Map<String, Object> details) {
    return new Guarantee(name, Verdict.VALID, "", reason, List.of(), List.of(), details);
  }

  public static Guarantee unknown(String name, String reason) {
    return new Guarantee(name, Verdict.UNKNOWN, "", reason, List.of(), List.of(), Map.of());
  }

  /**
   * An unknown result that other runs cannot make up for: the system may well be at fault, but the
   * history or the claims do not prove it.
   */
  public static Guarantee suspected(String name, String reason) {
    return unknown(name, reason).withDetails(Map.of(SUSPECTED, true));
  }

  public static Guarantee invalid(
      String name, String anomaly, String reason, List<String> story, List<Entry> evidence) {
    return new Guarantee(name, Verdict.INVALID, anomaly, reason, story, evidence, Map.of());
  }

  /** Whether it is valid only because nothing in the history has tested it. */
  public boolean untested() {
    return verdict == Verdict.VALID && reason.startsWith(NOT_TESTED);
  }

  public boolean isSuspected() {
    return details.containsKey(SUSPECTED);
  }

  /** The verdict's word for readers. Files and exit codes count an untested one as valid. */
  public String shownVerdict() {
    return untested() ? "untested" : verdict.word();
  }

  /** A copy with these annotations. */
  public Guarantee knowing(List<KnownThen> steps) {
    return new Guarantee(
        name, verdict, anomaly, reason, story, evidence, details, graph, steps, proofLength);
  }

  /** A copy with these remarks after the conclusion of its explanation. */
  public Guarantee followedBy(List<String> sentences) {
    List<String> all =
        new ArrayList<>(story.isEmpty() && !sentences.isEmpty() ? List.of(reason) : story);
    int proof = story.isEmpty() ? all.size() : proofLength;
    all.addAll(sentences);
    return new Guarantee(
        name, verdict, anomaly, reason, all, evidence, details, graph, known, proof);
  }

  /** A copy with these details. */
  public Guarantee withDetails(Map<String, Object> others) {
    return new Guarantee(
        name, verdict, anomaly, reason, story, evidence, others, graph, known, proofLength);
  }
}
