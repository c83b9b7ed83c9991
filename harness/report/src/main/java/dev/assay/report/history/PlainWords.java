package dev.assay.report.history;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.report.text.Wording;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A violation in a reader's words, such as "n2 returned an old value after n1 had acknowledged a
 * write".
 *
 * <p>The clauses are in {@code headlines.properties}, under {@code GUARANTEE/ANOMALY}, else under
 * the anomaly of any guarantee, and else under the guarantee alone. {@code @order} stands for
 * linearizability and sequential consistency, and {@code @txn} for the models of transactions. The
 * placeholders {@code node}, {@code client} and {@code used} describe the {@linkplain #culprit
 * culprit}, {@code after} the operation that it contradicts, and {@code write} a missing write.
 */
public final class PlainWords {
  private static final ResourceBundle CLAUSES =
      ResourceBundle.getBundle("dev.assay.report.headlines");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final Pattern KIND_OF_EDGE = Pattern.compile("-(process|realtime)$");

  private static final Pattern FINDING = Pattern.compile("([\\w-]+): ([\\w-]+)");

  private PlainWords() {}

  /** With the nodes of its counterexample. A user's own guarantee keeps its reason. */
  public static String of(Guarantee violation) {
    List<Operation> operations = RunHistory.paired(violation.evidence());
    Optional<Operation> culprit = culprit(operations, violation.known());
    boolean ambiguous = violation.details().containsKey("ambiguous");
    return clause(violation.name(), ambiguous ? "ambiguous" : violation.anomaly())
        .map(clause -> filled(clause, violation.anomaly(), culprit, operations))
        .orElse(violation.reason().replaceFirst("\\.$", ""));
  }

  /** The same with the number of its cases, and with the worst anomaly if that came later. */
  public static String counted(Guarantee violation) {
    String worst = Earliest.worstAnomaly(violation);
    String first = of(violation) + times(violation, violation.anomaly());
    String later = of(violation.name(), worst);
    return later.equals(of(violation.name(), violation.anomaly()))
        ? first
        : first + "; later, " + later + times(violation, worst);
  }

  private static String times(Guarantee violation, String anomaly) {
    return violation.details().get(anomaly) instanceof Number count && count.longValue() > 1
        ? " (" + Wording.count(count.longValue(), "time") + ")"
        : "";
  }

  /** Without a counterexample, and so without the names of nodes and clients. */
  public static String of(String guarantee, String anomaly) {
    return clause(guarantee, anomaly)
        .map(clause -> filled(clause, anomaly, Optional.empty(), List.of()))
        .orElse("“" + guarantee + "” is violated" + (anomaly.isEmpty() ? "" : ": " + anomaly));
  }

  /** The same for a finding's name, which begins with {@code GUARANTEE: ANOMALY}. */
  public static String ofFinding(String name) {
    Matcher parts = FINDING.matcher(name);
    return parts.lookingAt() && !parts.group(1).equals("assertions")
        ? of(parts.group(1), parts.group(2))
        : name;
  }

  /**
   * The same for all violations that one bug is likely to cause. A write that is lost or hidden
   * violates another guarantee in each workload.
   */
  public static String ofCause(String guarantee, String anomaly) {
    boolean missed =
        AnomalyNames.isMissedWrite(anomaly)
            || AnomalyNames.isLasting(anomaly)
            || anomaly.equals("double-cas");
    boolean specific =
        List.of("assertions", "cache").contains(guarantee) || anomaly.matches("G\\d.*|non-.*");
    return missed && !specific && clause(guarantee, anomaly).isPresent()
        ? "a write was lost, or hidden from a later operation"
        : of(guarantee, anomaly);
  }

  /** A clause as a sentence. A node's name keeps its spelling. */
  public static String sentence(String clause) {
    return (clause.matches("(?s)\\S*\\d.*") ? clause : Wording.capitalized(clause)) + ".";
  }

  /**
   * The operation or event that cannot be explained: the marked one, or else the last. Of several
   * exits it is the first, which may have caused the others.
   */
  public static Optional<Operation> culprit(List<Operation> operations, List<KnownThen> known) {
    Predicate<Operation> isExit = it -> it.invocation().f().equals(Events.DIED);
    return operations.stream()
        .max(
            Comparator.comparing(
                    (Operation it) -> it.known(known).stream().anyMatch(KnownThen::broken))
                .thenComparingLong(it -> it.end(it.start())))
        .flatMap(it ->
            isExit.test(it) ? operations.stream().filter(isExit).findFirst() : Optional.of(it));
  }

  private static Optional<String> clause(String guarantee, String anomaly) {
    String family =
        guarantee.equals("linearizable") || guarantee.equals("sequential")
            ? "@order"
            : Consistency.names().contains(guarantee) ? "@txn" : guarantee;
    String kind = KIND_OF_EDGE.matcher(anomaly).replaceFirst("");
    String common = family.equals("assertions") ? family : "*/" + kind;
    return Stream.of(family + "/" + anomaly, family + "/" + kind, common, family)
        .filter(key -> CLAUSES.containsKey(family) && CLAUSES.containsKey(key))
        .findFirst()
        .map(CLAUSES::getString);
  }

  private static String filled(
      String clause, String anomaly, Optional<Operation> culprit, List<Operation> all) {
    Optional<Actor> client =
        culprit.map(it -> it.invocation().actor()).filter(Actor.Client.class::isInstance);
    Map<String, String> values =
        Map.of(
            "node", culprit.flatMap(PlainWords::node).orElse("a node"),
            "client", client.map(Actor::name).orElse("a client"),
            "used", culprit.filter(it -> !it.reads()).isPresent() ? "acted on" : "returned",
            "after", culprit.flatMap(it -> after(it, all)).orElse(""),
            "write", write(all),
            "anomaly", anomaly);
    return PLACEHOLDER
        .matcher(clause)
        .replaceAll(it -> Matcher.quoteReplacement(values.getOrDefault(it.group(1), it.group())));
  }

  /** A write with an unknown outcome must last too, once a client has read it. */
  private static String write(List<Operation> all) {
    List<EntryType> outcomes =
        all.stream()
            .filter(it -> it.invocation().actor() instanceof Actor.Client && !it.reads())
            .map(Operation::outcome)
            .distinct()
            .toList();
    return outcomes.equals(List.of(EntryType.OK))
        ? "an acknowledged write"
        : "a write that had been acknowledged or read";
  }

  private static Optional<String> node(Operation operation) {
    return operation.invocation().actor() instanceof Actor.Node(String name)
        ? Optional.of(name)
        : Optional.ofNullable(operation.node());
  }

  /** A write with an unknown outcome was never acknowledged, so a read is what proves it. */
  private static Optional<String> after(Operation culprit, List<Operation> all) {
    return all.stream()
        .filter(it -> it.outcome() == EntryType.OK || it.outcome() == EntryType.FAIL)
        .filter(it -> !it.equals(culprit) && it.end(0) <= culprit.start())
        .max(Comparator.comparingLong(it -> it.end(0)))
        .filter(it -> it.outcome() == EntryType.OK)
        .map(it ->
            " after %s had %s"
                .formatted(
                    node(it)
                        .map(name -> node(culprit).equals(Optional.of(name)) ? "it" : name)
                        .orElse("the cluster"),
                    it.reads() ? "returned newer data" : "acknowledged a write"));
  }
}
