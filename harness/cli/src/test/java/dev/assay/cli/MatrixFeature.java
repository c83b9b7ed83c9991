package dev.assay.cli;

import dev.assay.core.spi.Workload;
import dev.assay.history.fault.FaultKind;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A feature of Assay that {@link MatrixPairsIT} combines with each other one.
 *
 * @param slot a case has at most one feature of each
 * @param options its words on the command line
 * @param more its lines at the end of the description, which ends with the claims
 * @param faults a case injects one of these, which must be proven
 * @param proof a fact of {@link MatrixFacts} that shows that it took place; empty if its fault does
 * @param excluded the names or slots of the features with which it cannot be combined
 */
record MatrixFeature(
    String slot,
    String name,
    String options,
    String more,
    List<String> faults,
    String proof,
    List<String> excluded) {
  static final String WORKLOAD = "workload";
  static final String SIZE = "size";
  static final String REPLAYS = "replays";
  static final String SHRINKING = "shrinking";
  static final String CRASH_STATES = "crash-states";

  /** Virtual time lacks the first four, and the service does not support the others. */
  static final Set<String> IMPOSSIBLE_FAULTS =
      Set.of("bit-flip", "truncate", "cpu", "memory", "disk-wipe", "disk-rollback", "ring-change");

  private static final String ONE_NODE = "one-node";
  private static final String COMMAND = "command";
  private static final String INVARIANTS =
      """
        invariants:
          one-leader-per: term
          monotonic-across-restarts: [term]
          same-at: {applied: digest}
          catches-up: applied
      """;

  /** The table. The workloads and the kinds of each family come from Assay's own lists. */
  static List<MatrixFeature> all() {
    List<MatrixFeature> rows = new ArrayList<>(workloads());
    rows.addAll(
        List.of(
            size("five-nodes", 5),
            size("four-nodes", 4),
            size("three-nodes", 3),
            size(ONE_NODE, 1),
            family("network"),
            family("process"),
            family("disk"),
            family("clock"),
            family("clients"),
            fault("action"),
            fault("membership").not(ONE_NODE),
            fault("core").not(ONE_NODE),
            named("upgrade", "  rollback: true\n", "upgrade")
                .with("--set older.release=1")
                .proven("rollback")
                .not(ONE_NODE),
            fault("clock-rate"),
            fault("hold-thread"),
            fault("late-request"),
            fault("dead-connection").not(ONE_NODE, "datagrams"),
            fault("datagrams").with("--set transport=udp").not(ONE_NODE),
            named("groups", "groups: {second: {file: plain.yaml, side: true}}\n", "second:kill")
                .not(CRASH_STATES),
            named("invariants", INVARIANTS).proven("checked invariants"),
            named("late-notice", "").with("--set trust=1600").proven("trust=1600"),
            command(REPLAYS),
            command(SHRINKING),
            command(CRASH_STATES)));
    return rows;
  }

  private static List<MatrixFeature> workloads() {
    return Workloads.builtIn().stream()
        .filter(it -> it.calls() != BuiltInWorkload.Calls.NONE)
        .filter(it -> !Workloads.special().contains(it.name()))
        .map(MatrixFeature::workload)
        .toList();
  }

  private static MatrixFeature workload(BuiltInWorkload workload) {
    String name = workload.name();
    MatrixFeature row =
        inSlot(WORKLOAD, name).with("--workload " + name).proven("workload " + name);
    return Workload.Ability.CRASH_STATES.suits(workload) ? row : row.not(CRASH_STATES);
  }

  private static MatrixFeature size(String name, int nodes) {
    return inSlot(SIZE, name).with("--nodes " + nodes).proven("nodes " + nodes);
  }

  private static MatrixFeature family(String group) {
    Stream<String> kinds =
        Stream.of(FaultKind.values())
            .filter(it -> it.groups().contains(group))
            .map(FaultKind::word);
    return named(
        group, "", kinds.filter(it -> !IMPOSSIBLE_FAULTS.contains(it)).toArray(String[]::new));
  }

  private static MatrixFeature fault(String kind) {
    return named(kind, "", kind);
  }

  private static MatrixFeature command(String name) {
    return inSlot(COMMAND, name).proven(name);
  }

  private static MatrixFeature named(String name, String more, String... faults) {
    return new MatrixFeature(name, name, "", more, List.of(faults), "", List.of());
  }

  private static MatrixFeature inSlot(String slot, String name) {
    return new MatrixFeature(slot, name, "", "", List.of(), "", List.of());
  }

  private MatrixFeature with(String words) {
    return new MatrixFeature(slot, name, words, more, faults, proof, excluded);
  }

  private MatrixFeature proven(String fact) {
    return new MatrixFeature(slot, name, options, more, faults, fact, excluded);
  }

  private MatrixFeature not(String... others) {
    return new MatrixFeature(slot, name, options, more, faults, proof, List.of(others));
  }

  boolean combinesWith(MatrixFeature other) {
    return !slot.equals(other.slot) && !excludes(other) && !other.excludes(this);
  }

  private boolean excludes(MatrixFeature other) {
    return excluded.contains(other.name) || excluded.contains(other.slot);
  }

  /** Those of its faults that are possible beside these features. */
  List<String> faultsBeside(List<MatrixFeature> features) {
    boolean alone = features.stream().anyMatch(it -> it.name.equals(ONE_NODE));
    return faults.stream()
        .filter(it -> !alone || FaultKind.of(it).orElseThrow().leastNodes() <= 1)
        .toList();
  }
}
