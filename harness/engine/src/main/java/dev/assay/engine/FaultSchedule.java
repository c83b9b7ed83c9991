package dev.assay.engine;

import static dev.assay.core.run.Arguments.require;

import dev.assay.checker.KnownNames;
import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.FaultKind.Trait;
import dev.assay.checker.fault.Parameters;
import dev.assay.checker.fault.QualifiedName;
import dev.assay.cluster.fault.MembershipFaults;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.NodeGroups;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Traffic;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.NodeSignal;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Serving;
import dev.assay.core.plan.WithNext;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TextFile;
import dev.assay.core.run.TimeRange;
import dev.assay.core.run.Variety;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A schedule file: {@code key=value} lines that describe the run, and one line per fault in the
 * syntax of {@link FaultLine}. The format is described in {@code docs/schedules.md}.
 */
public final class FaultSchedule {
  public static final int MOST_BYTES = 1 << 16;

  private static final long TAIL_MILLIS = 500;
  private static final String CALL = "(create|write|sync|rename|truncate|delete):[\\w.*?-]+";
  private static final String OF_STRETCH = "|voter|member|actor|peer|other";
  private static final String ROLE = PlanCodec.ROLE_FORM + OF_STRETCH;

  /** The pattern for each key's value. */
  private static final Map<String, String> KEYS =
      Map.of(
          "workload",
          "[a-z0-9-]+",
          "state",
          "\\S+",
          "nodes",
          "[1-9]",
          "concurrency",
          "[1-9]\\d{0,2}",
          "rate",
          "\\d{1,6}",
          "millis",
          "[1-9]\\d{0,7}",
          PlanCodec.DURING_START,
          "true|false",
          PlanCodec.WATCH_DISKS,
          "true|false");

  /** The pattern for each parameter that belongs neither to a kind of fault nor to a condition. */
  private static final Map<String, String> PARAMETERS =
      Map.ofEntries(
          Map.entry(PlanCodec.ROLES, ROLE),
          Map.entry(FaultAction.AT, CALL),
          Map.entry(FaultAction.AFTER, CALL),
          Map.entry(FaultAction.WAIT_MILLIS, "[1-9]\\d{0,4}"),
          Map.entry(FaultAction.SUDDEN, "true|false"),
          Map.entry(FaultAction.LOSE_ALL, "true|false"),
          Map.entry(FaultAction.ZEROS, "true|false"),
          Map.entry(Parameters.STRETCH, "[1-9]\\d{0,8}"),
          Map.entry(PlanCodec.PEERS, "leader|[fn][1-9]" + OF_STRETCH),
          Map.entry(Traffic.HOLD, "true|false"),
          Map.entry(Traffic.OVERTAKE, "true|false"),
          Map.entry("restart", "true|false"),
          Map.entry(MembershipFaults.KEEP, "true|false"),
          Map.entry(FaultAction.LINGER, "true|false"),
          Map.entry(FaultAction.DURING_LEAVE, "true|false"),
          Map.entry(FaultAction.DURING_JOIN, "true|false"),
          Map.entry("named", "[\\w.*-]+"),
          Map.entry(Parameters.FLAP_MILLIS, "[1-9]\\d{1,4}"));

  private final Map<String, String> keys = new TreeMap<>();
  private final List<PlannedFault> steps = new ArrayList<>();

  private FaultSchedule() {}

  /** Reads a file; throws {@link UsageException} with the line number if it is malformed. */
  public static FaultSchedule read(Path file) {
    FaultSchedule schedule = parse(file.toString(), text(file));
    UsageException.refuse(
        schedule.keys.isEmpty() && schedule.steps.isEmpty(),
        file + " contains no schedule (see docs/schedules.md)");
    return schedule;
  }

  private static TextFile text(Path file) {
    try {
      return TextFile.read(file, MOST_BYTES);
    } catch (IOException unreadable) {
      throw NoInputException.of(file, unreadable);
    } catch (IllegalArgumentException large) {
      throw new UsageException(file + ": a schedule must not exceed 64 KiB");
    }
  }

  /** Like {@link #read}; {@code name} identifies the text in messages. */
  public static FaultSchedule parse(String name, String text) {
    return parse(name, TextFile.of(text));
  }

  private static FaultSchedule parse(String name, TextFile text) {
    FaultSchedule schedule = new FaultSchedule();
    List<String> lines = text.plainLines();
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at).replaceFirst("(?s)#.*", "");
      try {
        text.requireDecoded(line);
        schedule.add(line.strip());
      } catch (IllegalArgumentException wrong) {
        throw new UsageException(
            "%s, line %d: %s%s".formatted(name, at + 1, wrong.getMessage(), TextFile.hint(line)));
      }
    }
    return schedule;
  }

  private void add(String line) {
    if (line.matches("\\w+\\s*=.*")) {
      String[] pair = line.split("\\s*=\\s*", 2);
      requireKey(pair[0], pair[1]);
      require(keys.put(pair[0], pair[1]) == null, pair[0] + " is given twice");
    } else if (!line.isEmpty()) {
      steps.add(completed(FaultLine.parse(line)));
    }
    require(
        steps.stream().noneMatch(FaultSchedule::inStretch)
            || (steps.stream().allMatch(FaultSchedule::inStretch)
                && !isSet(PlanCodec.DURING_START)),
        "if one fault has stretch=, all must have it, and duringStart must not be set");
    require(
        !keys.containsKey("state") || keys.size() + steps.size() == 1,
        "state= must be the only line");
  }

  private static void requireKey(String name, String value) {
    Map<String, String> forms = new TreeMap<>(KEYS);
    // A variety checks its own values, and names their bounds.
    Variety.NAMES.forEach(each -> forms.put(each, ".*"));
    requireForm("key", forms, name, List.of(value));
    var _ = Variety.USUAL.with(Map.of(name, value));
  }

  /** Validates a step, and adds a fixed default for each parameter that its kind needs. */
  private static PlannedFault completed(PlannedFault step) {
    require(
        FaultKind.of(step.kind()).isPresent(),
        KnownNames.unknown("fault", step.kind(), FaultKind.words()));
    require(!step.kind().equals(FaultKind.ACTION.word()), "name the action, as in action-compact");
    require(step.durationNanos() > 0, "a fault must last at least 1 ms");
    FaultKind kind = FaultKind.named(step.kind());
    Map<String, Object> all = figures(kind, new SplittableRandom(0));
    Map<String, String> forms = new TreeMap<>(PARAMETERS);
    forms.putAll(Parameters.forms(kind));
    List<String> lists =
        new ArrayList<>(List.of(FaultAction.AFTER, PlanCodec.ROLES, PlanCodec.PEERS));
    for (Condition.Spelling condition : PlanCodec.CONDITIONS) {
      if (!condition.form().isEmpty()) {
        forms.put(condition.name(), condition.form());
        lists.addAll(condition.list() ? List.of(condition.name()) : List.of());
      }
    }
    step.parameters()
        .forEach((name, value) -> {
          requireForm("parameter", forms, name, step.texts(name));
          require(lists.contains(name) || !(value instanceof List), name + " takes one value");
        });
    all.putAll(step.parameters());
    requireDiskParameters(step, kind);
    require(
        !all.containsKey(NodeSignal.NAME) || all.containsKey(PlanCodec.ROLES),
        "when= needs roles=");
    require(
        !(all.get(FaultAction.WAIT_MILLIS) instanceof Long wait
            && wait > PlanCodec.MOST_WAIT_MILLIS),
        "waitMillis must be at most " + PlanCodec.MOST_WAIT_MILLIS);
    requireConsistent(step, kind);
    return step.with(all);
  }

  private static void requireDiskParameters(PlannedFault step, FaultKind kind) {
    boolean atCall = step.parameters().containsKey(FaultAction.AT);
    require(
        !atCall || kind.has(Trait.AT_DISK_CALL),
        "at= (a disk call) works only with the faults disk-slow and disk-error");
    require(atCall || !step.parameters().containsKey(FaultAction.AFTER), "after= needs at=");
    require(
        !step.has(FaultAction.ZEROS)
            || (kind == FaultKind.POWER_LOSS && !step.has(FaultAction.LOSE_ALL)),
        "zeros= works only with power-loss, and not with loseAll=");
  }

  private static boolean inStretch(PlannedFault step) {
    return step.parameters().containsKey(Parameters.STRETCH);
  }

  /** Cues and holds need steered clients and observed links, and fixed roles need a schedule. */
  private static void requireConsistent(PlannedFault step, FaultKind kind) {
    boolean stretch = inStretch(step);
    List<String> foreign =
        stretch
            ? List.of(Serving.SERVE, Serving.REJOIN, NodeSignal.NAME, WithNext.NAME)
            : List.of(
                Cue.AWAIT,
                Cue.UNTIL,
                PlanCodec.PEERS,
                Traffic.HOLD,
                FaultAction.DURING_LEAVE,
                FaultAction.DURING_JOIN);
    for (String name : foreign) {
      require(
          !step.parameters().containsKey(name),
          name + (stretch ? "= cannot be combined with stretch=" : "= needs stretch="));
    }
    require(kind.cutsPeers() || !step.has(Traffic.HOLD), "hold= works only with partitions");
    require(
        kind.cutsPeers()
            || kind == FaultKind.RESET
            || kind == FaultKind.DEAD_CONNECTION
            || kind == FaultKind.MEMBERSHIP
            || !step.parameters().containsKey(PlanCodec.PEERS),
        "peers= works only with partitions, reset, dead-connection and membership");
    require(step.has(Traffic.HOLD) || !step.has(Traffic.OVERTAKE), "overtake= needs hold=true");
    List<String> roles = step.texts(PlanCodec.ROLES);
    require(
        !stretch || (!roles.isEmpty() && roles.stream().allMatch(QualifiedName::isUnqualified)),
        "stretch= needs roles= of the main group");
    require(
        stretch || roles.stream().map(Role::new).noneMatch(Role::needsStretch),
        "the roles voter, member, actor, peer and other need stretch=");
  }

  /** Draws the kind-specific parameters of a fault, such as the length of a delay. */
  public static Map<String, Object> figures(FaultKind kind, RandomGenerator random) {
    Map<String, Object> drawn = Parameters.draw(kind, List.of("n1", "n2", "n3"), random);
    drawn.keySet().removeAll(Parameters.OF_TARGETS);
    return drawn;
  }

  private static void requireForm(
      String what, Map<String, String> forms, String name, List<String> values) {
    require(forms.containsKey(name), KnownNames.unknown(what, name, new TreeSet<>(forms.keySet())));
    String hint =
        forms.getOrDefault(name, "").startsWith(PlanCodec.ROLE_FORM)
            ? "use leader, f1, n1, ..."
            : "see docs/schedules.md";
    require(!values.isEmpty(), name + " has no value");
    for (String value : values) {
      require(
          value.matches(forms.getOrDefault(name, "")),
          "'%s' is not a valid value for %s (%s)".formatted(value, name, hint));
    }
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
    List<PlannedFault> plan = new ArrayList<>();
    long end = 0;
    for (PlannedFault fault : WrittenPlan.stepwise(steps)) {
      plan.add(UsageException.unlessGiven(() -> placed(fault, groups)));
      end = Math.max(end, (fault.atNanos() + fault.durationNanos()) / 1_000_000);
    }
    long millis = get("millis").map(Long::parseLong).orElse(end + TAIL_MILLIS);
    FaultPolicy unpaced =
        new FaultPolicy(TimeRange.NONE, TimeRange.NONE, spec.faultPolicy().keepsData());
    List<String> kinds = plan.stream().map(PlannedFault::kind).distinct().sorted().toList();
    RunSpec run = spec.withFaults(kinds).withFaultPolicy(unpaced).withTimeLimitMillis(millis);
    return new ScriptedRun(run.withVariety(spec.variety().with(keys).on(spec.cluster())), plan);
  }

  /** A line for the user about the keys that this cluster cannot honour; empty if it has none. */
  public String notice(String cluster) {
    return Variety.USUAL.with(keys).notice(cluster);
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
          fault.texts(name).stream().flatMap(role -> resolved(role, groups)).toList();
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
