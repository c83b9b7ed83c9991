package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of checking one guarantee.
 *
 * @param name the conventional name, such as {@code linearizable} or {@code durable}
 * @param anomaly if invalid, the kind of violation, such as {@code lost}; otherwise empty
 * @param reason one sentence: what was found, or why the verdict is unknown
 * @param proof if invalid, the minimal counterexample, one sentence per element; if unknown, what
 *     is missing, when that is more than one thing
 * @param evidence the history entries that show the violation, in order
 * @param details machine-readable figures and the witness, with values as in {@link Entry#value}
 * @param graph if invalid, the counterexample as a graph, where there is one
 * @param known if invalid, annotations on entries of the evidence
 * @param remarks what follows the proof's conclusion in the {@link #story}
 */
public record Guarantee(
    String name,
    Verdict verdict,
    String anomaly,
    String reason,
    List<String> proof,
    List<Entry> evidence,
    Map<String, Object> details,
    FailureGraph graph,
    List<KnownThen> known,
    List<Remark> remarks) {
  /** Begins a sentence on what the history gave no chance to fail. */
  public static final String NOT_TESTED = "Not tested: ";

  /** The detail that marks an {@link #untested} result. */
  public static final String UNTESTED = "untested";

  private static final String SUSPECTED = "suspected";

  public Guarantee {
    proof = List.copyOf(proof);
    evidence = List.copyOf(evidence);
    details = new TreeMap<>(details);
    known = List.copyOf(known);
    remarks = List.copyOf(remarks);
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
    this(name, verdict, anomaly, reason, story, evidence, details, graph, known, List.of());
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

  /**
   * A valid result that nothing in the history has tested; {@code why} is a clause and a period.
   */
  public static Guarantee notTested(String name, String why, Map<String, Object> details) {
    return valid(name, NOT_TESTED + why, details).untestedIf(true);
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

  /** The whole explanation: the proof, and then the remarks. */
  public List<String> story() {
    Stream<String> later =
        remarks.stream().filter(it -> !(it instanceof Circumstance.Lead)).map(Remark::sentence);
    return Stream.concat(Stream.concat(lead().stream(), proof.stream()), later).toList();
  }

  /** What preceded a violation, in a sentence or two. */
  public Optional<String> lead() {
    return remarks.stream()
        .filter(Circumstance.Lead.class::isInstance)
        .map(Remark::sentence)
        .findFirst();
  }

  /** Whether it is valid only because nothing in the history has tested it. */
  public boolean untested() {
    return verdict == Verdict.VALID && details.containsKey(UNTESTED);
  }

  /** Marks a valid result as {@link #untested}, if the condition holds. */
  public Guarantee untestedIf(boolean so) {
    Map<String, Object> marked = new TreeMap<>(details);
    marked.put(UNTESTED, true);
    return so && verdict == Verdict.VALID ? withDetails(marked) : this;
  }

  public Optional<Remark.KnownIssue> knownIssue() {
    return remarks.stream()
        .filter(Remark.KnownIssue.class::isInstance)
        .map(Remark.KnownIssue.class::cast)
        .findFirst();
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
        name, verdict, anomaly, reason, proof, evidence, details, graph, steps, remarks);
  }

  /** A copy with these notes after the conclusion of its explanation. */
  public Guarantee followedBy(List<String> sentences) {
    return remarking(sentences.stream().map(Remark.Note::new).toList());
  }

  /** A copy with further remarks. Without a proof, they follow the reason. */
  public Guarantee remarking(List<? extends Remark> further) {
    return explained(
        proof.isEmpty() && !further.isEmpty() ? List.of(reason) : proof,
        Stream.<Remark>concat(remarks.stream(), further.stream()).toList());
  }

  /** A copy with another explanation. */
  public Guarantee explained(List<String> sentences, List<Remark> others) {
    return new Guarantee(
        name, verdict, anomaly, reason, sentences, evidence, details, graph, known, others);
  }

  /** A copy with another reason. */
  public Guarantee because(String other) {
    return new Guarantee(
        name, verdict, anomaly, other, proof, evidence, details, graph, known, remarks);
  }

  /** A copy with these details. */
  public Guarantee withDetails(Map<String, Object> others) {
    return new Guarantee(
        name, verdict, anomaly, reason, proof, evidence, others, graph, known, remarks);
  }
}
