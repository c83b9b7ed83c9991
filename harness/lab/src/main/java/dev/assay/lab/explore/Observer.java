package dev.assay.lab.explore;

import dev.assay.checker.exercise.GapExcuses;
import dev.assay.checker.exercise.SuspectStretches;
import dev.assay.checker.fault.FaultFields;
import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.disk.CallLog;
import dev.assay.cluster.disk.DiskPlayback;
import dev.assay.cluster.disk.DiskPlayback.Call;
import dev.assay.core.plan.Serving;
import dev.assay.core.run.HostClock;
import dev.assay.engine.RunResult;
import dev.assay.lab.RunFindings;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Seen;
import dev.assay.lab.explore.Script.Step;
import dev.assay.lab.explore.StateCuts.Place;
import dev.assay.report.history.TimedLog;
import dev.assay.report.suite.SuiteTable.Status;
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
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a trial's coverage from its files, and decides whether the server caused its verdict. */
final class Observer {
  private static final long MILLI = 1_000_000;
  private static final int MOST_POINTS = 60;
  private static final int MOST_TEMPLATES = 2_000;
  private static final int MOST_FILES = 6;
  private static final int MOST_LEADERS = 6;

  /** The assumed delay of a log line or role change in a later trial; allows an election. */
  private static final long UNTIMED_MILLIS = 1_500;

  private final Target target;
  private final Script script;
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
  private record Phase(String name, int step, long from, long to) {}

  Observer(Target target, Script script, RunResult run, List<Entry> history) throws IOException {
    this.target = target;
    this.script = script;
    this.run = run;
    this.history = history;
    this.steps = nemesis(history, EntryType.INVOKE).toList();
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

  /** The crash states at those of the trial's points that are not known. Call after its outcome. */
  List<StateCut> states(String folder, Predicate<String> known) throws IOException {
    if (disks.isEmpty() || places.isEmpty()) {
      return List.of();
    }
    StateCuts cuts = new StateCuts(target, disks, folder);
    List<Place> unknown =
        places.values().stream().filter(place -> !known.test(place.point().key())).toList();
    List<StateCut> all = new ArrayList<>(cuts.at(unknown, run.files().folder()));
    phases().stream()
        .filter(phase -> phase.name().equals(Scenarios.RESTART) && script.faults().size() == 1)
        .findFirst()
        .flatMap(phase -> cuts.control(phase.from()))
        .ifPresent(all::add);
    return all;
  }

  private static Stream<Entry> nemesis(List<Entry> history, EntryType type) {
    return history.stream()
        .filter(entry -> entry.actor() instanceof Actor.Nemesis && entry.type() == type);
  }

  Outcome outcome(Job job, String folder, WaiverCheck waivers) {
    Judgement judgement = run.judgement();
    long millis = run.millis();
    boolean stretches = !script.stretches().isEmpty();
    boolean proven =
        stretches
            ? sawElection()
            : judgement.faultsProven() == script.faults().size() && keptOrder(job.state());
    List<Guarantee> broken =
        RunFindings.violations(judgement).stream()
            .filter(each -> !excused(each, history, logs.keySet()))
            .toList();
    if (broken.isEmpty()) {
      Status status = judgement.verdict() == Verdict.UNKNOWN ? Status.UNKNOWN : Status.VALID;
      return new Outcome(
          job,
          status,
          proven,
          "",
          "",
          judgement.reason(),
          stretches ? new Seen(List.of(), List.of(), "", 0, ignoresClocks()) : seen(proven),
          folder,
          millis,
          0);
    }
    return violated(job, folder, proven, broken, waivers);
  }

  private Outcome violated(
      Job job, String folder, boolean proven, List<Guarantee> broken, WaiverCheck waivers) {
    String exit = exited().map(logs::get).map(NodeLog::cause).orElse("");
    String workload = run.spec().workload();
    Predicate<Guarantee> waived =
        each -> waivers.find(workload, RunFindings.worstClassOf(each), !exit.isEmpty()).isPresent();
    Headline headline = Headline.of(broken, exit, waived);
    List<String> classes = broken.stream().map(RunFindings::worstClassOf).toList();
    return new Outcome(
            job,
            Status.INVALID,
            proven,
            headline.anomaly(),
            headline.cause(),
            headline.reason(),
            Seen.suspecting(SuspectStretches.of(history, headline.violation().evidence())),
            folder,
            run.millis(),
            0)
        .with(
            new Violations(workload, classes, !exit.isEmpty(), waived.test(headline.violation())));
  }

  /** Whether the nodes that started first on a crash state have served without the others. */
  private boolean keptOrder(@Nullable StateCut state) {
    return state == null
        || state.first().size() == logs.size()
        || Events.of(history, Events.QUORUM_SERVED).findAny().isPresent();
  }

  /** Some cuts of a stretch meet no traffic. The check {@code exercised} covers each kind. */
  private boolean sawElection() {
    return Events.of(history, Events.PACE)
        .anyMatch(pace -> Events.fields(pace).get("elections") instanceof Long count && count > 0);
  }

  /** A node that exited by itself, or whose last process is gone. */
  private Optional<String> exited() {
    List<Entry> starts = Events.of(history, Events.STARTED).toList();
    GapExcuses gaps = new GapExcuses(history);
    return Events.of(history, Events.DIED)
        .filter(death -> !gaps.explainsExit(death))
        .filter(death ->
            !Boolean.TRUE.equals(Events.fields(death).get("provoked"))
                || starts.stream()
                    .noneMatch(start ->
                        start.actor().equals(death.actor()) && start.index() > death.index()))
        .map(death -> death.actor().toString())
        .findFirst();
  }

  /**
   * A node may stop serving, or exit, after an I/O error until it is restarted. That is correct as
   * long as the other nodes serve.
   */
  static boolean excused(Guarantee broken, List<Entry> history, Set<String> nodes) {
    List<String> failed =
        nemesis(history, EntryType.INFO)
            .map(Events::fields)
            .filter(fields -> Boolean.FALSE.equals(fields.get("restart")))
            .flatMap(fields -> Events.texts(fields, FaultFields.NODES).stream())
            .toList();
    if (failed.isEmpty() || !Headline.ofLiveness(broken)) {
      return false;
    }
    long finalPhase = Events.finalPhase(history);
    Set<String> serving = new TreeSet<>(failed);
    history.stream()
        .filter(entry -> entry.index() > finalPhase && entry.type() == EntryType.OK)
        .forEach(entry -> serving.add(String.valueOf(entry.node())));
    return serving.containsAll(nodes);
  }

  private Seen seen(boolean proven) {
    List<String> nodes = cast();
    for (Phase phase :
        proven && script.steps().size() <= Mutations.MOST_STEPS ? phases() : List.<Phase>of()) {
      boolean first = phase.name().equals(Scenarios.FIRST_START);
      List<String> roles = first ? nodes : target.roles(false);
      // Of two followers with the same point, the one that the phase is about provides it.
      roles.stream()
          .sorted(Comparator.comparing(role -> !isSubject(phase, role)))
          .flatMap(role -> points(phase, nodes.get(roles.indexOf(role)), role).stream())
          .forEach(place -> places.putIfAbsent(place.point().key(), place));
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
    return new Seen(points, templates, roles, electionMillis(), ignoresClocks()).with(writing());
  }

  private boolean ignoresClocks() {
    return nemesis(history, EntryType.INFO)
        .filter(each -> Boolean.FALSE.equals(Events.fields(each).get(FaultFields.PROVEN)))
        .flatMap(each -> FaultKind.of(each.f()).stream())
        .anyMatch(kind -> kind.track() == FaultKind.Track.CLOCK);
  }

  private @Nullable Writing writing() {
    return phases().stream()
        .filter(phase -> Set.of(Scenarios.NORMAL, Scenarios.SUSTAINED).contains(phase.name()))
        .filter(_ -> target.watchesDisks() && Scenarios.isSustained(script))
        .reduce((_, later) -> later)
        .map(phase -> Writing.of(history, calls.values(), phase.from(), phase.to()))
        .orElse(null);
  }

  /** For each file, a sync of normal operation whose write a power loss can tear. */
  private Stream<Place> torn(Phase phase, String node, CrashPoint end) {
    DiskPlayback.Outline disk = disks.get(node);
    CrashPoint point =
        new CrashPoint(
            Scenarios.ACROSS_PAGES, end.role(), end.node(), "", "", "", false, end.step(), 0);
    return disk == null || !phase.name().equals(Scenarios.NORMAL)
        ? Stream.empty()
        : disk.straddling().stream()
            .filter(call -> call.nanos() >= phase.from() && call.nanos() < phase.to())
            .map(call ->
                place(
                    point.at(call.name(), "", Scenarios.ACROSS_PAGES, false, 0),
                    node,
                    call.nanos()));
  }

  /** The nodes in the order of {@link Target#roles}. */
  private List<String> cast() {
    List<String> nodes = new ArrayList<>(run.spec().nodeNames());
    String leader = leaderAt(steps.isEmpty() ? Long.MAX_VALUE : steps.getFirst().time());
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

  /** The nemesis takes the script's steps in order, each with one invocation. */
  private List<Phase> phases() {
    if (!Events.crashes(history).isEmpty()) {
      return recovery();
    }
    List<Long> times = new ArrayList<>(steps.stream().map(Entry::time).toList());
    Events.of(history, Events.HEALED).forEach(healed -> times.add(healed.time()));
    if (script.duringStart() || times.size() <= steps.size()) {
      return List.of();
    }
    long main =
        Events.of(history, Events.PHASE)
            .filter(each -> "main".equals(each.value()))
            .mapToLong(Entry::time)
            .findFirst()
            .orElse(0);
    List<Phase> phases = new ArrayList<>();
    phases.add(new Phase(Scenarios.FIRST_START, -1, 0, main));
    phases.add(new Phase(Scenarios.NORMAL, -1, main, times.getFirst()));
    for (int at = 0, taken = 0; at < script.steps().size() && taken < steps.size(); at++) {
      Step step = script.steps().get(at);
      if (!step.phase().isEmpty()) {
        phases.add(new Phase(step.phase(), at, times.get(taken), times.get(taken + 1)));
      }
      taken += step.works() ? 0 : 1;
    }
    return phases;
  }

  /** The phases after a computed crash; none after a second one, or one in the first start. */
  private List<Phase> recovery() {
    Entry crash = Events.crashes(history).getFirst();
    List<Long> later =
        Stream.concat(Events.of(history, Events.HEALED), Events.of(history, Events.PHASE))
            .filter(each -> each.index() > crash.index())
            .map(Entry::time)
            .toList();
    String name =
        Events.fields(crash).containsKey(RecordedDisks.BEFORE_SYNC)
            ? Scenarios.AFTER_UNSYNCED
            : "recovery from " + String.valueOf(Events.fields(crash).get("kind")).replace('-', ' ');
    return Events.crashes(history).size() > 1 || later.size() != 2
        ? List.of()
        : List.of(
            new Phase(name + " with a bare quorum", -1, crash.time(), later.getFirst()),
            new Phase(name, -1, later.getFirst(), later.getLast()));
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
        !disks.isEmpty() && !calls(node, (phase.from() + phase.to()) / 2, phase.to()).isEmpty();
    if (phase.step() >= 0 && (subject || (works && subjects(phase).isEmpty()))) {
      points.addFirst(
          place(
              end.at("", unsynced(phase, node), phase.name(), false, UNTIMED_MILLIS),
              node,
              phase.to()));
    }
    boolean changes = !phase.name().equals(Scenarios.NORMAL) && (subject || role.equals("leader"));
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
    boolean down = !script.first(phase.step() + 1).open().isEmpty();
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
    Step cause = script.steps().get(phase.step());
    return script.faults().stream()
        .filter(fault ->
            fault.fault() == cause.fault()
                && (!cause.begins() || !fault.kind().equals(Scenarios.KILL)))
        .flatMap(fault -> fault.roles().stream())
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
