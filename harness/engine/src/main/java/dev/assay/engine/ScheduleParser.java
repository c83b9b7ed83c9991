package dev.assay.engine;

import static dev.assay.core.run.Arguments.require;

import dev.assay.checker.KnownNames;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Traffic;
import dev.assay.core.plan.Amid;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Consequence;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.NodeSignal;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Serving;
import dev.assay.core.plan.WithNext;
import dev.assay.core.run.TextFile;
import dev.assay.core.run.Variety;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Trait;
import dev.assay.history.fault.Parameters;
import dev.assay.history.fault.QualifiedName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Parses and validates the text of a schedule: {@code key=value} lines that describe the run, and
 * one line per fault in the syntax of {@link FaultLine}.
 */
final class ScheduleParser {
  static final int MOST_BYTES = 1 << 16;

  private static final int MAX_BYTES_WITH_COMMENTS = 1 << 20;
  private static final String OF_STRETCH = "|voter|member|actor|peer|other";
  private static final String ROLE = PlanCodec.ROLE_FORM + OF_STRETCH + "|" + ClientRole.OWN_FORM;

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
      Map.of(
          PlanCodec.ROLES,
          ROLE,
          Parameters.STRETCH,
          "[1-9]\\d{0,8}",
          Events.OPTIONAL,
          "true|false",
          PlanCodec.PEERS,
          "leader|[fn][1-9]" + OF_STRETCH);

  /** The parameters that a stretch cannot have. */
  private static final List<String> OF_TIMED_STEPS =
      List.of(
          Serving.SERVE,
          Serving.REJOIN,
          NodeSignal.NAME,
          WithNext.NAME,
          Amid.NAME,
          Consequence.OUTLAST,
          Consequence.RECOVER);

  record Line(int number, String text) {}

  /** The keys and the steps of a schedule, and the line of each. */
  record Parsed(
      Map<String, String> keys,
      Map<String, Integer> keyLines,
      List<PlannedFault> steps,
      List<Line> stepLines,
      ScheduleNeeds needs) {}

  private final Map<String, String> keys = new TreeMap<>();
  private final Map<String, Integer> keyLines = new TreeMap<>();
  private final List<PlannedFault> steps = new ArrayList<>();
  private final List<Line> stepLines = new ArrayList<>();

  private ScheduleParser() {}

  /** Reads a file that is within the size limits of a schedule. */
  static TextFile text(Path file) {
    String limit = file + ": a schedule must not exceed 64 KiB, or 1 MiB with its comments";
    TextFile text;
    try {
      text = TextFile.read(file, MAX_BYTES_WITH_COMMENTS);
    } catch (IOException unreadable) {
      throw NoInputException.of(file, unreadable);
    } catch (IllegalArgumentException large) {
      throw new UsageException(limit);
    }
    int bytes =
        text.plainLines().stream()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .mapToInt(line -> line.length() + 1)
            .sum();
    // The last line need not end with a newline.
    UsageException.refuse(bytes - 1 > MOST_BYTES, limit);
    return text;
  }

  /** Throws {@link UsageException} with the name and the line number if a line is malformed. */
  static Parsed parse(String name, TextFile text) {
    ScheduleParser parser = new ScheduleParser();
    List<String> lines = text.plainLines();
    ScheduleNeeds needs = ScheduleNeeds.NONE;
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at).replaceFirst("(?s)#.*", "");
      try {
        parser.add(at + 1, line.strip());
        needs = needs.and(lines.get(at));
      } catch (IllegalArgumentException wrong) {
        throw new UsageException(at(name, at + 1, wrong.getMessage() + TextFile.hint(line)));
      }
    }
    return new Parsed(parser.keys, parser.keyLines, parser.steps, parser.stepLines, needs);
  }

  /** A message about a line of the schedule with this name. */
  static String at(String name, int line, @Nullable String message) {
    return "%s, line %d: %s".formatted(name, line, message);
  }

  private void add(int number, String line) {
    if (line.matches("\\w+\\s*=.*")) {
      String[] pair = line.split("\\s*=\\s*", 2);
      requireKey(pair[0], pair[1]);
      require(keys.put(pair[0], pair[1]) == null, pair[0] + " is given twice");
      keyLines.put(pair[0], number);
    } else if (!line.isEmpty()) {
      steps.add(completed(FaultLine.parse(line)));
      stepLines.add(new Line(number, line));
    }
    require(
        steps.stream().noneMatch(ScheduleParser::inStretch)
            || (steps.stream().allMatch(ScheduleParser::inStretch)
                && !"true".equals(keys.get(PlanCodec.DURING_START))),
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
  private static PlannedFault completed(PlannedFault written) {
    if (FaultKind.of(written.kind()).isEmpty()) {
      throw new IllegalArgumentException(
          KnownNames.unknown("fault", written.kind(), FaultKind.words()));
    }
    PlannedFault step = ClientSteps.normalized(written);
    require(!step.kind().equals(FaultKind.ACTION.word()), "name the action, as in action-compact");
    require(step.durationNanos() > 0, "a fault must last at least 1 ms");
    FaultKind kind = FaultKind.named(step.kind());
    Map<String, Object> all = figures(kind, new SplittableRandom(0));
    Map<String, String> forms = new TreeMap<>(PARAMETERS);
    ParameterUses.ALL.forEach((name, use) -> forms.put(name, use.form()));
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
            ? OF_TIMED_STEPS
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

  static Map<String, Object> figures(FaultKind kind, RandomGenerator random) {
    Map<String, Object> drawn = Parameters.draw(kind, List.of("n1", "n2", "n3"), random);
    drawn.keySet().removeAll(Parameters.OF_TARGETS);
    return drawn;
  }

  private static void requireForm(
      String what, Map<String, String> forms, String name, List<String> values) {
    if (!forms.containsKey(name)) {
      throw new IllegalArgumentException(
          KnownNames.unknown(what, name, new TreeSet<>(forms.keySet())));
    }
    String hint =
        forms.getOrDefault(name, "").startsWith(PlanCodec.ROLE_FORM)
            ? "use leader, f1, n1, ..."
            : "see docs/reference/schedules.md";
    require(!values.isEmpty(), name + " has no value");
    for (String value : values) {
      require(
          value.matches(forms.getOrDefault(name, "")),
          "'%s' is not a valid value for %s (%s)".formatted(value, name, hint));
    }
  }
}
