package dev.assay.engine;

import static dev.assay.core.run.Arguments.require;

import dev.assay.checker.RefusedName;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.Features;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TextFile;
import dev.assay.core.run.TimeRange;
import dev.assay.core.run.Variety;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.ScheduleParser.Line;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.workloads.BuiltInWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A schedule that {@link ScheduleParser} has read, and its conversion into a run. The format is
 * described in {@code docs/reference/schedules.md}.
 */
public final class FaultSchedule {
  public static final int MOST_BYTES = ScheduleParser.MOST_BYTES;

  private static final long TAIL_MILLIS = 500;

  /** More would bury the run's own output. */
  private static final int MAX_NOTICES = 20;

  private final String name;
  private final Map<String, String> keys;
  private final Map<String, Integer> keyLines;
  private final List<PlannedFault> steps;
  private final List<Line> stepLines;
  private final ScheduleNeeds needs;

  private FaultSchedule(String name, TextFile text) {
    ScheduleParser.Parsed parsed = ScheduleParser.parse(name, text);
    this.name = name;
    keys = parsed.keys();
    keyLines = parsed.keyLines();
    steps = parsed.steps();
    stepLines = parsed.stepLines();
    needs = parsed.needs();
  }

  /** Reads a file; throws {@link UsageException} with the line number if it is malformed. */
  public static FaultSchedule read(Path file) {
    FaultSchedule schedule = new FaultSchedule(file.toString(), ScheduleParser.text(file));
    UsageException.refuse(
        schedule.keys.isEmpty() && schedule.steps.isEmpty(),
        file + " contains no schedule (see docs/reference/schedules.md)");
    return schedule;
  }

  /** Like {@link #read}; {@code name} identifies the text in messages. */
  public static FaultSchedule parse(String name, String text) {
    return new FaultSchedule(name, TextFile.of(text));
  }

  /** The run of a schedule that Assay has written, and whose faults need not all take effect. */
  public static ScriptedRun generated(String text, RunSpec spec, NodeGroups groups) {
    try {
      ScriptedRun run = parse("a generated schedule", text).on(spec, groups);
      FaultPolicy chosen = run.spec().faultPolicy().optionalIf(true);
      return new ScriptedRun(run.spec().withFaultPolicy(chosen), run.plan());
    } catch (UsageException malformed) {
      throw new IllegalStateException(malformed.getMessage(), malformed);
    }
  }

  private String at(int line, @Nullable String message) {
    return ScheduleParser.at(name, line, message);
  }

  /** Draws the kind-specific parameters of a fault, such as the length of a delay. */
  public static Map<String, Object> figures(FaultKind kind, RandomGenerator random) {
    return ScheduleParser.figures(kind, random);
  }

  /** The kinds that the cluster must support, sorted, for each group that their roles name. */
  public List<String> kinds() {
    return steps.stream()
        .flatMap(FaultSchedule::kinds)
        .map(QualifiedName::toString)
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<QualifiedName> kinds(PlannedFault fault) {
    QualifiedName kind = QualifiedName.parse(fault.kind());
    List<String> roles = fault.texts(PlanCodec.ROLES);
    return roles.isEmpty()
        ? Stream.of(kind)
        : roles.stream()
            .map(role -> new QualifiedName(QualifiedName.parse(role).group(), kind.word()));
  }

  public ScheduleNeeds needs() {
    return needs;
  }

  /** The value of a key; empty if the file does not set it. */
  public Optional<String> get(String key) {
    return Optional.ofNullable(keys.get(key));
  }

  /**
   * This schedule as a run with the cluster and clients of {@code spec}, whose variety it overrides
   * as far as the cluster can honour that. Throws {@code UsageException} if the cluster lacks a
   * node that a fault names.
   */
  public ScriptedRun on(RunSpec spec, NodeGroups groups) {
    return on(spec, groups, steps);
  }

  private ScriptedRun on(RunSpec spec, NodeGroups groups, List<PlannedFault> meant) {
    List<PlannedFault> placed = new ArrayList<>();
    long end = 0;
    for (PlannedFault fault : meant) {
      try {
        placed.add(placed(fault, groups));
      } catch (IllegalArgumentException wrong) {
        throw new UsageException(at(stepLines.get(placed.size()).number(), wrong.getMessage()));
      }
      end = Math.max(end, (fault.atNanos() + fault.durationNanos()) / 1_000_000);
    }
    List<PlannedFault> plan = WrittenPlan.stepwise(placed);
    long millis = get("millis").map(Long::parseLong).orElse(end + TAIL_MILLIS);
    FaultPolicy unpaced =
        new FaultPolicy(TimeRange.NONE, TimeRange.NONE, spec.faultPolicy().keepsData());
    List<String> kinds = plan.stream().map(PlannedFault::kind).distinct().sorted().toList();
    RunSpec run = spec.withFaults(kinds).withFaultPolicy(unpaced).withTimeLimitMillis(millis);
    return new ScriptedRun(run.withVariety(spec.variety().with(keys).on(spec.cluster())), plan);
  }

  /**
   * This test with the schedule's faults, and with its {@link #notices}. An older schedule must
   * keep its course, so the run has only the extras that it names. The exception is a user's
   * client, which has declared their operations, under a schedule that leaves the load open; every
   * schedule that Assay saves has a rate. It also has a number of nodes; all others get probes.
   */
  public TestDefinition in(TestDefinition test, boolean usersClient) {
    RunSpec spec =
        usersClient && !keys.containsKey("rate")
            ? test.spec()
            : test.spec().withVariety(test.spec().variety().withExtras(List.of()));
    TestDefinition scripted = test.with(probed(spec, test));
    Set<String> features = new LinkedHashSet<>(List.of(Features.PROBES));
    if (test.workload() instanceof BuiltInWorkload ours) {
      features.addAll(ours.features());
      features.addAll(ours.extras());
    }
    if (test.claimsLease()) {
      features.add(BuiltInWorkload.LEASES);
    }
    // Finding the settings may start the server's program.
    Set<String> settings = keys.containsKey(Variety.TUNING) ? test.tunable() : Set.of();
    List<String> notices =
        new ArrayList<>(notices(test.spec().cluster(), test.nodeGroups(), features, settings));
    int bytes = scripted.spec().variety().valueBytes();
    if (bytes < Variety.USUAL.with(keys).valueBytes()) {
      notices.add(
          "%s: this run has %s=%d, the limit of its workload and client (docs/reference/clients.md)"
              .formatted(name, Variety.VALUE_BYTES, bytes));
    }
    return scripted.withNotice(String.join("\n", notices));
  }

  private ScriptedRun probed(RunSpec spec, TestDefinition test) {
    ScriptedRun run = on(spec, test.nodeGroups(), ClientSteps.meant(steps, test));
    boolean saved =
        (keys.containsKey("rate") && keys.containsKey("nodes"))
            || Plan.of(run.plan()).hasOnlyStretches();
    Variety variety = run.spec().variety();
    return saved || !test.spec().variety().probes()
        ? run
        : new ScriptedRun(run.spec().withVariety(variety.withProbes(true)), run.plan());
  }

  /**
   * The mistakes that do not keep the schedule from running, each with its line. Call {@link #on}
   * first, which refuses the others.
   *
   * @param features those of the workload
   * @param settings the settings of the nodes that a search may vary
   */
  public List<String> notices(
      String cluster, NodeGroups groups, Collection<String> features, Collection<String> settings) {
    Map<Integer, List<String>> found = new TreeMap<>();
    keys.forEach((key, value) ->
        found.put(keyLines.get(key), ofKey(key, value, cluster, features, settings)));
    for (int at = 0; at < steps.size(); at++) {
      Line line = stepLines.get(at);
      found.put(line.number(), new ArrayList<>(ScheduleNotices.ofFault(line.text(), groups)));
    }
    for (LooseEnds.End end : LooseEnds.of(steps)) {
      found
          .computeIfAbsent(stepLines.get(end.fault()).number(), _ -> new ArrayList<>())
          .add(end.text());
    }
    List<String> all = new ArrayList<>();
    found.forEach((line, texts) -> texts.stream().distinct().forEach(it -> all.add(at(line, it))));
    if (all.size() <= MAX_NOTICES) {
      return List.copyOf(all);
    }
    String rest = "%s has %d more such mistakes".formatted(name, all.size() - MAX_NOTICES);
    return Stream.concat(all.stream().limit(MAX_NOTICES), Stream.of(rest)).toList();
  }

  private List<String> ofKey(
      String key,
      String value,
      String cluster,
      Collection<String> features,
      Collection<String> settings) {
    String notice = Variety.USUAL.with(Map.of(key, value)).notice(cluster);
    return switch (key) {
      case Variety.WITH, Variety.WITHOUT ->
          ScheduleNotices.ofNames(key, value, "feature of the workload", features);
      case Variety.TUNING ->
          ScheduleNotices.ofNames(
              key, value, "setting that a search may vary in this server", settings);
      case PlanCodec.DURING_START ->
          isSet(key) && steps.isEmpty()
              ? List.of(key + "= has no effect without faults")
              : List.of();
      default -> notice.isEmpty() ? List.of() : List.of(notice);
    };
  }

  /**
   * A refusal of the run, with the line of the first fault or workload that it names. Only the
   * system knows its actions, groups and workloads.
   */
  public UsageException located(UsageException refusal) {
    if (!(refusal.getCause() instanceof RefusedName refused)) {
      return refusal;
    }
    if (get("workload").filter(refused.name()::equals).isPresent()) {
      return new UsageException(at(keyLines.getOrDefault("workload", 0), refusal.getMessage()));
    }
    for (int at = 0; at < steps.size(); at++) {
      if (kinds(steps.get(at)).anyMatch(it -> it.toString().equals(refused.name()))) {
        return new UsageException(at(stepLines.get(at).number(), refusal.getMessage()));
      }
    }
    return refusal;
  }

  private boolean isSet(String flag) {
    return "true".equals(keys.get(flag));
  }

  /** A fault in the terms of a plan. If its roles span groups, it counts for the first one. */
  private PlannedFault placed(PlannedFault fault, NodeGroups groups) {
    Map<String, Object> parameters = new TreeMap<>(fault.parameters());
    Stream.of(PlanCodec.DURING_START, PlanCodec.WATCH_DISKS)
        .filter(this::isSet)
        .forEach(flag -> parameters.put(flag, true));
    for (String name : PlanCodec.ROLE_LISTS) {
      List<String> roles =
          name.equals(PlanCodec.ROLES) && ClientSteps.hitsClient(fault)
              ? FaultTarget.OfClients.of(fault.texts(name)).words()
              : fault.texts(name).stream().flatMap(role -> resolved(role, groups)).toList();
      if (!roles.equals(fault.texts(name))) {
        parameters.put(name, roles);
      }
    }
    // Refuses a peer that the cluster lacks.
    var _ = fault.texts(PlanCodec.PEERS).stream().flatMap(role -> resolved(role, groups)).toList();
    QualifiedName first = kinds(fault).toList().getFirst();
    String group = groups.canonical(first.group());
    require(
        fault.group().isEmpty() || groups.canonical(fault.group()).equals(group),
        "the roles of %s must name its group too, as in roles=%s:leader"
            .formatted(fault.kind(), fault.group()));
    String kind = new QualifiedName(group, first.word()).toString();
    return new PlannedFault(fault.id(), kind, fault.atNanos(), fault.durationNanos(), parameters);
  }

  /** The names of a role's nodes, or the role itself if they depend on the leader. */
  private Stream<String> resolved(String text, NodeGroups groups) {
    QualifiedName role = QualifiedName.parse(text);
    List<String> nodes = groups.nodes(role.group());
    if (new Role(text).needsStretch()) {
      return Stream.of(text);
    }
    if (role.word().equals("all")) {
      return nodes.stream();
    }
    boolean named = role.word().startsWith("n");
    require(
        named || !isSet(PlanCodec.DURING_START),
        "a fault during startup cannot target %s: no roles exist yet, so use n1, n2, ..."
            .formatted(role));
    int number = role.word().equals("leader") ? 0 : role.word().charAt(1) - '0';
    require(
        number <= (named ? nodes.size() : nodes.size() - 1),
        "the schedule names the node %s, but there are only %d nodes"
            .formatted(role, nodes.size()));
    return Stream.of(
        named
            ? nodes.get(number - 1)
            : new QualifiedName(groups.canonical(role.group()), role.word()).toString());
  }
}
