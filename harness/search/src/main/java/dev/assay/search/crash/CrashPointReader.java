package dev.assay.search.crash;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Voters;
import dev.assay.checker.run.RecordedFault;
import dev.assay.cluster.disk.CallLog;
import dev.assay.cluster.disk.DiskPlayback;
import dev.assay.cluster.disk.DiskPlayback.Call;
import dev.assay.core.plan.Serving;
import dev.assay.core.plan.Step;
import dev.assay.core.run.HostClock;
import dev.assay.core.runner.OperationChoice;
import dev.assay.engine.Run;
import dev.assay.engine.RunResult;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.history.TimedLog;
import dev.assay.search.crash.StateCuts.Place;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.NodeLog;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.Writing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a trial's crash points and crash states from its files. */
public final class CrashPointReader {
  private static final long MILLI = 1_000_000;

  /** A longer trial is not searched for crash points. */
  public static final int MOST_STEPS = 30;

  private static final int MOST_POINTS = 60;
  private static final int MOST_TEMPLATES = 2_000;
  private static final int MOST_FILES = 6;
  private static final int MOST_LEADERS = 6;

  /** The assumed delay of a log line or role change in a later trial; allows an election. */
  private static final long UNTIMED_MILLIS = 1_500;

  private final Target target;
  private final Trial trial;
  private final RunResult run;
  private final List<Entry> history;
  private final List<Entry> steps;
  private final Map<String, NodeLog> logs = new TreeMap<>();
  private final Map<String, List<Call>> calls = new TreeMap<>();

  /** Empty unless the trial was recorded. */
  private final Map<String, DiskPlayback.Outline> disks = new TreeMap<>();

  /** The first occurrence of each point, by its key. */
  private final Map<String, Place> places = new LinkedHashMap<>();

  /** The interval after one step, in nanoseconds of history time. */
  private record Phase(String name, int step, long from, long to) {
    boolean isSteady() {
      return name.equals(Phases.NORMAL) || name.equals(Phases.SUSTAINED);
    }
  }

  public CrashPointReader(Target target, Trial trial, Run.Checked checked) throws IOException {
    this.target = target;
    this.trial = trial;
    this.run = checked.result();
    this.history = checked.history();
    this.steps = history.stream().filter(OperationChoice::isStep).toList();
    long originMillis = Instant.parse(run.description().started()).toEpochMilli();
    for (String node : run.spec().nodeNames()) {
      Path folder = run.files().nodes().resolve(node);
      logs.put(node, NodeLog.read(folder.resolve("server.log")));
      Path journal = RecordedDisks.journal(run.files(), node);
      if (Files.exists(journal)) {
        DiskPlayback.Outline disk = DiskPlayback.outline(journal);
        disks.put(node, disk);
        calls.put(node, disk.calls());
      } else {
        calls.put(
            node,
            logged(folder.resolve(CallLog.FILE), originMillis + HostClock.aheadMillis(folder)));
      }
    }
  }

  private static List<Call> logged(Path file, long originMillis) throws IOException {
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
    return lines.stream()
        .map(line -> line.split(" ", 2))
        .map(pair -> new Call((Long.parseLong(pair[0]) - originMillis) * MILLI, pair[1]))
        .toList();
  }

  /**
   * The crash states at those of the trial's points that are not known. Call after {@link
   * #feedback}.
   */
  public List<StateCut> states(String folder, Predicate<String> known) throws IOException {
    if (disks.isEmpty() || places.isEmpty()) {
      return List.of();
    }
    StateCuts cuts = new StateCuts(target, disks, folder);
    List<Place> unknown =
        places.values().stream().filter(place -> !known.test(place.point().key())).toList();
    List<StateCut> all = new ArrayList<>(cuts.at(unknown, run.files().folder()));
    phases().stream()
        .filter(phase -> phase.name().equals(Phases.RESTART) && trial.faults().size() == 1)
        .findFirst()
        .flatMap(phase -> cuts.control(phase.from()))
        .ifPresent(all::add);
    return List.copyOf(all);
  }

  private static Stream<Entry> nemesis(List<Entry> history, EntryType type) {
    return history.stream()
        .filter(entry -> entry.actor() instanceof Actor.Nemesis && entry.type() == type);
  }

  /** A trial whose faults were not all {@code proven} has no crash points. */
  public Feedback feedback(boolean proven) {
    List<String> nodes = cast();
    for (Phase phase : proven && trial.steps().size() <= MOST_STEPS ? phases() : List.<Phase>of()) {
      boolean first = phase.name().equals(Phases.FIRST_START);
      List<String> roles = first ? nodes : target.roles(false);
      // Of two followers with the same point, the one that the phase is about provides it.
      roles.stream()
          .sorted(Comparator.comparing(role -> !isSubject(phase, role)))
          .flatMap(role -> points(phase, nodes.get(roles.indexOf(role)), role).stream())
          .forEach(place -> places.putIfAbsent(place.point().key(), place));
      afterDelete(phase, nodes.getFirst(), roles.getFirst())
          .ifPresent(place -> places.putIfAbsent(place.point().key(), place));
    }
    List<Integer> templates =
        logs.values().stream()
            .flatMap(log -> log.templates().stream())
            .map(String::hashCode)
            .distinct()
            .limit(MOST_TEMPLATES)
            .toList();
    String roles =
        Events.of(history, Events.LEADER)
            .limit(MOST_LEADERS)
            .map(each -> "" + nodes.indexOf(each.actor().toString()))
            .collect(Collectors.joining());
    List<CrashPoint> points = places.values().stream().map(Place::point).toList();
    return Feedback.of(points, templates, roles, electionMillis(), writing());
  }

  private @Nullable Writing writing() {
    return phases().stream()
        .filter(Phase::isSteady)
        .filter(_ -> target.watchesDisks() && Scenarios.isSustained(trial))
        .reduce((_, later) -> later)
        .map(phase -> Writing.of(history, calls.values(), phase.from(), phase.to()))
        .orElse(null);
  }

  /** For each file, a sync of normal operation whose write a power loss can tear. */
  private Stream<Place> torn(Phase phase, String node, CrashPoint end) {
    DiskPlayback.Outline disk = disks.get(node);
    CrashPoint point =
        new CrashPoint(
            Phases.ACROSS_PAGES, end.role(), end.node(), "", "", "", false, end.step(), 0);
    return disk == null || !phase.name().equals(Phases.NORMAL)
        ? Stream.empty()
        : disk.straddling().stream()
            .filter(call -> call.nanos() >= phase.from() && call.nanos() < phase.to())
            .map(call ->
                place(
                    point.at(call.name(), "", Phases.ACROSS_PAGES, false, 0), node, call.nanos()));
  }

  /**
   * The instant after an acknowledged delete. A delete that is not durable may make no disk call of
   * its own, and the next write often makes it durable, so the other points miss it. A delete that
   * no other operation has interrupted is preferred, for the same reason.
   */
  private Optional<Place> afterDelete(Phase phase, String node, String called) {
    if (disks.isEmpty() || !phase.isSteady()) {
      return Optional.empty();
    }
    String name = Phases.UNTIL_DELETE;
    String role = node.equals(leaderAt(phase.to())) ? "leader" : "follower";
    CrashPoint point = new CrashPoint(name, role, called, "", "", name, false, phase.step(), 0);
    List<Entry> lines =
        history.stream()
            .filter(line -> line.time() >= phase.from() && line.time() < phase.to())
            .filter(Events::isOfOperation)
            .toList();
    return IntStream.range(1, lines.size())
        .filter(at -> lines.get(at).type() == EntryType.OK && lines.get(at).f().equals("delete"))
        .boxed()
        .max(Comparator.comparing(at -> lines.get(at - 1).op() == lines.get(at).op()))
        .map(at -> place(point, node, lines.get(at).time() + 1));
  }

  /** The nodes in the order of {@link Target#roles}. */
  private List<String> cast() {
    List<String> nodes = new ArrayList<>(run.spec().nodeNames());
    String leader = leaderAt(steps.isEmpty() ? Long.MAX_VALUE : steps.getFirst().time());
    List<String> others = target.namesLeader() ? Voters.othersAtEnd(history) : List.of();
    nodes.sort(Comparator.comparing(others::contains));
    if (target.namesLeader() && nodes.remove(leader)) {
      nodes.addFirst(leader);
    }
    return nodes;
  }

  private String leaderAt(long nanos) {
    return Events.of(history, Events.LEADER)
        .filter(each -> each.time() <= nanos)
        .map(each -> each.actor().toString())
        .reduce("", (_, later) -> later);
  }

  private long electionMillis() {
    long longest = 0;
    for (Entry answer : nemesis(history, EntryType.INFO).toList()) {
      for (Entry asked : steps) {
        Map<?, ?> fields = Events.fields(asked);
        if (asked.op() == answer.op()
            && fields.containsKey(Serving.SERVE)
            && FaultFields.BEGIN.equals(fields.get(FaultFields.PHASE))) {
          longest = Math.max(longest, (answer.time() - asked.time()) / MILLI);
        }
      }
    }
    return longest;
  }

  /** The nemesis takes the trial's steps in order, each with one invocation. */
  private List<Phase> phases() {
    if (!Events.crashes(history).isEmpty()) {
      return recovery();
    }
    List<Long> times = new ArrayList<>(steps.stream().map(Entry::time).toList());
    Events.of(history, Events.HEALED).forEach(healed -> times.add(healed.time()));
    if (trial.plan().runsDuringStart() || times.size() <= steps.size()) {
      return List.of();
    }
    long main =
        Events.of(history, Events.PHASE)
            .filter(each -> "main".equals(each.value()))
            .mapToLong(Entry::time)
            .findFirst()
            .orElse(0);
    List<Phase> phases = new ArrayList<>();
    if (target.states().firstStarts()) {
      phases.add(new Phase(Phases.FIRST_START, -1, 0, main));
    }
    phases.add(new Phase(Phases.NORMAL, -1, main, times.getFirst()));
    for (int at = 0, taken = 0; at < trial.steps().size() && taken < steps.size(); at++) {
      String name = trial.phases().get(at);
      Step step = trial.steps().get(at);
      if (name != null && !(step instanceof Step.Act && failed(steps.get(taken)))) {
        phases.add(new Phase(name, at, times.get(taken), times.get(taken + 1)));
      }
      taken += step instanceof Step.Wait || step instanceof Step.Mark ? 0 : 1;
    }
    return List.copyOf(phases);
  }

  private boolean failed(Entry invocation) {
    return RecordedFault.all(history).stream()
        .anyMatch(fault -> fault.asked().index() == invocation.index() && !fault.isProven());
  }

  /** The phases after a computed crash; none after a second one, or one in the first start. */
  private List<Phase> recovery() {
    Entry crash = Events.crashes(history).getFirst();
    List<Long> later =
        Stream.concat(Events.of(history, Events.HEALED), Events.of(history, Events.PHASE))
            .filter(each -> each.index() > crash.index())
            .map(Entry::time)
            .toList();
    String name = recoveryName(Events.fields(crash));
    return Events.crashes(history).size() > 1 || later.size() != 2
        ? List.of()
        : List.of(
            new Phase(name + " with a bare quorum", -1, crash.time(), later.getFirst()),
            new Phase(name, -1, later.getFirst(), later.getLast()));
  }

  /** Recoveries of one name share their crash points, so only the first gets a second crash. */
  static String recoveryName(Map<?, ?> crash) {
    if (crash.get(RecordedDisks.DATA_FILE) instanceof String file) {
      return Phases.AFTER_UNSYNCED + " of " + file;
    }
    return crash.containsKey(RecordedDisks.BEFORE_SYNC)
        ? Phases.AFTER_UNSYNCED
        : "recovery from " + String.valueOf(crash.get("kind")).replace('-', ' ');
  }

  private boolean isSubject(Phase phase, String role) {
    return phase.step() < 0 || subjects(phase).contains(role);
  }

  private Place place(CrashPoint point, String node, long nanos) {
    return new Place(point, node, nanos, leaderAt(nanos));
  }

  private List<Place> points(Phase phase, String node, String called) {
    String role = node.equals(leaderAt(phase.to())) ? "leader" : "follower";
    boolean subject = isSubject(phase, called);
    CrashPoint end =
        new CrashPoint(
            phase.name(), role, called, "", "", phase.name(), false, phase.step(), UNTIMED_MILLIS);
    List<Place> points = atCalls(phase, node, end, subject);
    points.addAll(torn(phase, node, end).toList());
    boolean works =
        phase.name().startsWith(Phases.OF_WORKLOAD)
            || (!disks.isEmpty()
                && !calls(node, (phase.from() + phase.to()) / 2, phase.to()).isEmpty());
    if (phase.step() >= 0 && (subject || (works && subjects(phase).isEmpty()))) {
      points.addFirst(
          place(
              end.at("", unsynced(phase, node), phase.name(), false, UNTIMED_MILLIS),
              node,
              phase.to()));
    }
    boolean changes = !phase.name().equals(Phases.NORMAL) && (subject || role.equals("leader"));
    if (!target.watchesDisks() && changes) {
      untimed(phase, node, role, subject)
          .forEach(event ->
              points.add(
                  place(end.at(event, "", phase.name(), false, UNTIMED_MILLIS), node, phase.to())));
    }
    Set<String> keys = new HashSet<>();
    return points.stream().filter(each -> keys.add(each.point().key())).limit(MOST_POINTS).toList();
  }

  private List<Place> atCalls(Phase phase, String node, CrashPoint end, boolean subject) {
    Set<String> usual = usual(node);
    List<Place> points = new ArrayList<>();
    Set<String> made = new HashSet<>();
    Set<String> files = new LinkedHashSet<>();
    boolean down = !trial.first(phase.step() + 1).open().isEmpty();
    String situation = down && subject ? "bare quorum " : phase.step() < 0 ? phase.name() : "";
    String previous = "";
    for (Call call : calls(node, phase.from(), phase.to())) {
      String file = call.name().substring(call.name().indexOf(':') + 1);
      boolean repeated = !made.add(call.name());
      // The usual calls of other nodes belong to normal operation.
      if (subject || !usual.contains(call.name())) {
        String context = situation + files(files, file);
        CrashPoint point =
            end.at(call.name(), previous, context, repeated, (call.nanos() - phase.from()) / MILLI);
        points.add(place(point, node, call.nanos()));
      }
      previous = call.name();
      files.add(file);
    }
    return points;
  }

  /** A write to a file that the node never synced in a phase; empty if there is none. */
  private String unsynced(Phase phase, String node) {
    List<String> made =
        calls(node, phase.from(), phase.to()).stream().map(Call::name).distinct().toList();
    return made.stream()
        .filter(call -> call.startsWith("write:") && !usual(node).contains(call))
        .filter(call -> !made.contains(call.replaceFirst("write:", "sync:")))
        .findFirst()
        .orElse("");
  }

  private static String files(Set<String> changed, String except) {
    return changed.stream()
        .filter(file -> !file.equals(except))
        .limit(MOST_FILES)
        .sorted()
        .toList()
        .toString();
  }

  /** The nodes that rejoin at the step that starts a phase. */
  private List<String> subjects(Phase phase) {
    Step cause = trial.steps().get(phase.step());
    return trial.faults().stream()
        .filter(fault ->
            fault.id() == cause.id()
                && (cause instanceof Step.End || fault.definition() != FaultKind.KILL))
        .flatMap(fault -> Trial.roles(fault).stream())
        .toList();
  }

  private List<Call> calls(String node, long from, long to) {
    return calls.getOrDefault(node, List.of()).stream()
        .filter(call -> call.nanos() >= from && call.nanos() < to)
        .toList();
  }

  /** The node's calls in normal operation. */
  private Set<String> usual(String node) {
    long first = steps.isEmpty() ? 0 : steps.getFirst().time();
    return calls(node, first - Scenarios.WORK_MILLIS * MILLI, first).stream()
        .map(Call::name)
        .collect(Collectors.toSet());
  }

  /** The node's role change, and the lines that it logged during the phase. */
  private List<String> untimed(Phase phase, String node, String role, boolean subject) {
    List<String> events =
        new ArrayList<>(target.namesLeader() ? List.of("role:" + role) : List.of());
    if (subject) {
      TimedLog log = TimedLog.of(run.files(), node, Instant.parse(run.description().started()));
      NodeLog.between(log, phase.from(), phase.to())
          .templates()
          .forEach(line -> events.add("log:" + line.replace(' ', '*')));
    }
    return events;
  }
}
