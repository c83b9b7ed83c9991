package dev.assay.core.plan;

import dev.assay.core.fault.Aim;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Condition.Place;
import dev.assay.core.plan.Condition.Spelling;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates between steps and the released form of run folders, schedules and histories, which has
 * one {@link PlannedFault} for both steps of a fault. There, the marks {@code stretch} and {@code
 * stepwise} decide what times and roles mean:
 *
 * <ul>
 *   <li>With neither, a fault is {@linkplain Times.Due due} at its start time.
 *   <li>With {@code stepwise}, the times give the order of all steps, and the pauses between them.
 *       Roles are {@linkplain FaultTarget.Fixed fixed}.
 *   <li>With {@code stretch}, they give only the order, and roles are {@linkplain
 *       FaultTarget.Current current}.
 * </ul>
 */
public final class PlanCodec {
  /**
   * Each type of condition that is stored in parameters, in the order in which a step awaits them.
   */
  public static final List<Spelling> CONDITIONS =
      List.of(
          WithNext.SPELLING,
          Consequence.Recovered.SPELLING,
          Amid.SPELLING,
          Cue.BEFORE_INJECTION,
          NodeSignal.SPELLING,
          ClientLine.SPELLING,
          Moment.SPELLING,
          Serving.AFTER_INJECTION,
          Cue.BEFORE_HEAL,
          Consequence.Outlasted.SPELLING,
          Serving.AFTER_HEAL);

  public static final String ROLES = "roles";
  public static final String ROLE_FORM = "([a-z][a-z0-9]*:)?(leader|all|[fn][1-9])";
  public static final String PEERS = "peers";
  public static final String STEPWISE = "stepwise";
  public static final String DURING_START = "duringStart";
  public static final String WATCH_DISKS = "watchDisks";

  /** The parameters that name nodes by their fixed roles. */
  public static final List<String> ROLE_LISTS = List.of(ROLES, Serving.SERVE, Serving.REJOIN);

  /** The default and the maximum of {@code waitMillis}. */
  public static final long MOST_WAIT_MILLIS = 20_000;

  /** The stored time between two steps that have no pause. */
  public static final long STEP_NANOS = 10_000_000;

  static final String THEN_LED = "thenLed";
  private static final String FAILOVER = "failover";

  /** The parameters that describe the steps, and so do not belong to the kind of fault. */
  private static final List<String> OF_STEPS =
      Stream.concat(
              Stream.of(
                  ROLES,
                  PEERS,
                  STEPWISE,
                  DURING_START,
                  WATCH_DISKS,
                  THEN_LED,
                  FAILOVER,
                  Parameters.STRETCH,
                  Parameters.ORDER,
                  Parameters.SIZE,
                  Parameters.LEADER),
              CONDITIONS.stream()
                  .flatMap(each -> Stream.concat(Stream.of(each.name()), each.others().stream())))
          .toList();

  private PlanCodec() {}

  private record Edge(PlannedFault stored, boolean begins, long atNanos) {}

  static Plan read(List<PlannedFault> stored) {
    Map<Long, List<PlannedFault>> stretches = new TreeMap<>();
    List<PlannedFault> others = new ArrayList<>();
    for (PlannedFault line : stored) {
      long number = line.figure(Parameters.STRETCH, 0);
      (number > 0 ? stretches.computeIfAbsent(number, _ -> new ArrayList<>()) : others).add(line);
    }
    List<Step> steps = new ArrayList<>();
    stretches.forEach((number, lines) -> {
      List<Edge> edges = inTimeOrder(lines);
      var origin = new Fault.InStretch(number, edges.getFirst().atNanos);
      edges.forEach(edge -> steps.add(step(edge, origin, List.of(), List.of())));
    });
    Predicate<String> all =
        name -> !stored.isEmpty() && stored.stream().allMatch(line -> line.has(name));
    if (all.test(STEPWISE)) {
      steps.addAll(scheduled(others));
      return new Plan(steps, new Plan.Options(all.test(DURING_START), all.test(WATCH_DISKS)));
    }
    List<String> groups = groupsOfRoles(others);
    for (PlannedFault line : others) {
      Fault.Origin origin = line.has(FAILOVER) ? Fault.Single.FAILOVER : Fault.Single.PLANNED;
      long nanos = line.durationNanos();
      Condition due = new Times.Due(line.atNanos(), nanos);
      steps.add(step(new Edge(line, true, 0), origin, List.of(due), groups));
      steps.add(step(new Edge(line, false, 0), origin, List.of(new Times.Lasted(nanos)), groups));
    }
    return new Plan(steps);
  }

  private static List<Step> scheduled(List<PlannedFault> lines) {
    List<String> groups = groupsOfRoles(lines);
    List<Step> steps = new ArrayList<>();
    long clock = 0;
    for (Edge edge : inTimeOrder(lines)) {
      Condition pause = new Times.After(edge.atNanos - clock);
      steps.add(step(edge, Fault.Single.PLANNED, List.of(pause), groups));
      clock = edge.atNanos;
    }
    return steps;
  }

  private static List<Edge> inTimeOrder(List<PlannedFault> lines) {
    return lines.stream()
        .flatMap(line ->
            Stream.of(
                new Edge(line, true, line.atNanos()),
                new Edge(line, false, line.atNanos() + line.durationNanos())))
        .sorted(Comparator.comparingLong(Edge::atNanos))
        .toList();
  }

  private static List<String> groupsOfRoles(List<PlannedFault> lines) {
    return lines.stream()
        .flatMap(line -> ROLE_LISTS.stream().flatMap(name -> Role.in(line, name).stream()))
        .filter(role -> role.rank() >= 0)
        .map(Role::group)
        .distinct()
        .toList();
  }

  private static Step step(
      Edge edge, Fault.Origin origin, List<Condition> time, List<String> groups) {
    PlannedFault line = edge.stored;
    List<Condition> conditions = new ArrayList<>(time);
    if (!edge.begins) {
      conditions.addAll(conditions(line, Place.BEFORE_HEAL));
      return end(conditions, fault(line, origin), conditions(line, Place.AFTER_HEAL));
    }
    if (!groups.isEmpty()) {
      conditions.add(new FirstRoles.Assigned(groups));
    }
    conditions.addAll(conditions(line, Place.BEFORE_INJECTION));
    return begin(conditions, fault(line, origin), conditions(line, Place.AFTER_INJECTION));
  }

  /** The first step of a line, whose kind and parameters decide the type. */
  public static Step.Begin begin(List<Condition> conditions, Fault fault, List<Condition> outcome) {
    if (ActionNames.isAction(fault.kind())) {
      return new Step.Act(conditions, fault, outcome);
    }
    return changesMembers(fault, FaultAction.DURING_LEAVE)
        ? new Step.Leave(conditions, fault, outcome)
        : new Step.Inject(conditions, fault, outcome);
  }

  /** The second step of a line. */
  public static Step.End end(List<Condition> conditions, Fault fault, List<Condition> outcome) {
    if (ActionNames.isAction(fault.kind())) {
      return new Step.Mark(conditions, fault.id(), outcome);
    }
    return changesMembers(fault, FaultAction.DURING_JOIN)
        ? new Step.Join(conditions, fault.id(), outcome)
        : new Step.Heal(conditions, fault.id(), outcome);
  }

  private static boolean changesMembers(Fault fault, String flag) {
    return Boolean.TRUE.equals(fault.parameters().get(flag)) && fault.changesMembersInStretch();
  }

  private static List<Condition> conditions(PlannedFault line, Place place) {
    return CONDITIONS.stream()
        .filter(each -> each.place() == place && line.parameters().containsKey(each.name()))
        .flatMap(each -> each.reader().apply(line).stream())
        .toList();
  }

  /** A fault whose parameters, including its nodes, come from {@link Parameters#draw}. */
  public static Fault drawn(int id, String kind, Map<String, Object> parameters) {
    return fault(new PlannedFault(id, kind, 0, 0, parameters), Fault.Single.PLANNED);
  }

  private static Fault fault(PlannedFault line, Fault.Origin origin) {
    Map<String, Object> own = new TreeMap<>(line.parameters());
    own.keySet().removeAll(OF_STEPS);
    return new Fault(line.id(), line.kind(), target(line, origin), own, origin);
  }

  private static FaultTarget target(PlannedFault line, Fault.Origin origin) {
    if (FaultKind.of(line.kind()).filter(FaultKind::hitsClient).isPresent()) {
      return FaultTarget.OfClients.of(line.texts(ROLES));
    }
    List<Role> roles = Role.in(line, ROLES);
    if (origin instanceof Fault.InStretch) {
      return new FaultTarget.Current(roles, Role.in(line, PEERS));
    }
    if (!roles.isEmpty()) {
      return new FaultTarget.Fixed(roles);
    }
    var named =
        new FaultTarget.Named(
            line.parameters().get(Parameters.ORDER) instanceof List
                ? line.texts(Parameters.ORDER)
                : List.of(),
            (int) line.figure(Parameters.SIZE, Aim.USUAL_SIZE),
            line.has(Parameters.LEADER));
    return line.parameters().get(THEN_LED) instanceof String led
        ? new FaultTarget.Replayed(named, led)
        : named;
  }

  static long waitNanos(PlannedFault line) {
    return line.figure(FaultAction.WAIT_MILLIS, MOST_WAIT_MILLIS) * 1_000_000;
  }

  /** One line for each fault or action, in order. Without a second step, it lasts for one step. */
  static List<PlannedFault> write(Plan plan) {
    Map<Integer, PlannedFault> lines = new LinkedHashMap<>();
    Fault.Origin origin = Fault.Single.PLANNED;
    long clock = 0;
    for (Step step : plan.steps()) {
      clock += origin instanceof Fault.InStretch ? STEP_NANOS : 0;
      if (step instanceof Step.Begin begin && !begin.fault().origin().equals(origin)) {
        origin = begin.fault().origin();
        clock = origin instanceof Fault.InStretch in ? in.atNanos() : 0;
      }
      for (Condition each : step.conditions()) {
        clock =
            switch (each) {
              case Times.Due due -> due.atNanos();
              case Times.After after -> clock + after.nanos();
              case Times.Lasted lasted -> clock + lasted.nanos();
              default -> clock;
            };
      }
      if (step instanceof Step.Begin begin) {
        lines.put(begin.id(), begun(begin, clock, plan.schedule()));
      } else if (step instanceof Step.End last) {
        long end = clock;
        lines.computeIfPresent(last.id(), (_, line) -> ended(line, last, end));
      }
    }
    return List.copyOf(lines.values());
  }

  private static PlannedFault begun(
      Step.Begin step, long atNanos, Plan.@Nullable Options schedule) {
    Fault fault = step.fault();
    Map<String, Object> stored = new TreeMap<>(fault.parameters());
    flag(stored, FAILOVER, fault.origin() == Fault.Single.FAILOVER);
    if (fault.origin() instanceof Fault.InStretch in) {
      stored.put(Parameters.STRETCH, in.number());
    }
    if (schedule != null) {
      stored.put(STEPWISE, true);
      flag(stored, DURING_START, schedule.duringStart());
      flag(stored, WATCH_DISKS, schedule.watchDisks());
    }
    write(fault.target(), stored);
    step.conditions().forEach(each -> each.write(Place.BEFORE_INJECTION, stored));
    step.outcome().forEach(each -> each.write(Place.AFTER_INJECTION, stored));
    return new PlannedFault(fault.id(), fault.kind(), atNanos, STEP_NANOS, stored);
  }

  private static PlannedFault ended(PlannedFault line, Step.End step, long atNanos) {
    Map<String, Object> stored = new TreeMap<>(line.parameters());
    step.conditions().forEach(each -> each.write(Place.BEFORE_HEAL, stored));
    step.outcome().forEach(each -> each.write(Place.AFTER_HEAL, stored));
    return new PlannedFault(
        line.id(), line.kind(), line.atNanos(), atNanos - line.atNanos(), stored);
  }

  private static void write(FaultTarget target, Map<String, Object> stored) {
    switch (target) {
      case FaultTarget.Named(List<String> order, int size, boolean leaderFirst) -> {
        list(stored, Parameters.ORDER, order);
        flag(stored, Parameters.LEADER, leaderFirst);
        if (size != Aim.USUAL_SIZE) {
          stored.put(Parameters.SIZE, (long) size);
        }
      }
      case FaultTarget.Replayed(FaultTarget.Named named, String thenLed) -> {
        write(named, stored);
        stored.put(THEN_LED, thenLed);
      }
      case FaultTarget.OfClients clients -> list(stored, ROLES, clients.words());
      case FaultTarget.Fixed(List<Role> roles) -> list(stored, ROLES, Role.names(roles));
      case FaultTarget.Current(List<Role> roles, List<Role> peers) -> {
        list(stored, ROLES, Role.names(roles));
        list(stored, PEERS, Role.names(peers));
      }
    }
  }

  /** The fields of a fault's invocations in the history. Current roles get their nodes added. */
  public static Map<String, Object> invocation(PlannedFault line, @Nullable Aim aim) {
    Map<String, Object> fields = new LinkedHashMap<>();
    Map<String, Object> stored = new TreeMap<>(line.parameters());
    if (aim != null && aim.exact()) {
      write(new FaultTarget.Named(aim.order(), aim.size(), false), stored);
      list(stored, PEERS, aim.peers());
    } else {
      fields.put("durationMillis", line.durationNanos() / 1_000_000);
    }
    if (aim != null && !aim.clients().isEmpty()) {
      fields.put(FaultFields.CLIENTS, aim.clientNumbers());
    }
    fields.putAll(stored);
    return fields;
  }

  private static void flag(Map<String, Object> stored, String name, boolean set) {
    if (set) {
      stored.put(name, true);
    }
  }

  private static void list(Map<String, Object> stored, String name, List<String> values) {
    if (!values.isEmpty()) {
      stored.put(name, values);
    }
  }
}
