package dev.assay.lab.explore;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.Backend;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.backend.StretchDecision;
import dev.assay.engine.backend.StretchDecision.Origin;
import dev.assay.engine.define.TestSetup;
import dev.assay.engine.system.Descriptions;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.Walks;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The system that is explored, and the workloads and faults that may be used on it.
 *
 * @param place its cluster, settings and clients
 * @param workloads not empty
 * @param kinds the kinds of fault that are allowed and possible
 * @param namesLeader whether its nodes report which of them leads
 * @param catalog defines the workloads
 */
public record Target(
    RunSpec place,
    List<String> workloads,
    List<String> kinds,
    boolean namesLeader,
    StateSupport states,
    WorkloadCatalog catalog,
    Reach reach) {
  /** Enough for some writes between any two steps. */
  private static final long USUAL_RATE = 100;

  private static final long BUSY_FACTOR = 4;

  /** Between deviations, cues ask for the operations that matter, and others only cost time. */
  private static final long WATCHING_RATE = 10;

  /** Some bugs need two minorities, or a majority that is not a bare one. */
  static final int MORE_NODES = 5;

  Target(
      RunSpec place,
      List<String> workloads,
      List<String> kinds,
      boolean namesLeader,
      StateSupport states,
      WorkloadCatalog catalog) {
    this(place, workloads, kinds, namesLeader, states, catalog, Reach.USUAL);
  }

  /**
   * Checks that a system can be explored here.
   *
   * @param asked workloads; empty for all that the system serves
   * @param faults kinds and groups
   */
  public static Target of(RunSpec place, List<String> asked, List<String> faults)
      throws IOException {
    Backend backend = Backends.named(place.cluster());
    UsageException.refuse(
        !backend.supports(Backend.Feature.EXPLORATION),
        "explore must start and kill real nodes itself: use --cluster process, namespace, virtual"
            + " or docker, or use --hosts");
    TestSetup setup = TestSetup.of(place, backend);
    SystemDefinition system = setup.system();
    List<String> workloads = new ArrayList<>(Descriptions.workloads(asked, place.own()));
    if (workloads.isEmpty()) {
      workloads.addAll(setup.workloads().withOwn(Workloads.strict()));
      workloads.removeAll(setup.unserved().keySet());
    }
    UsageException.refuse(
        workloads.isEmpty(), "the system has no default workload: pass --workload");
    for (String workload : workloads) {
      setup.requireReady(place.withWorkload(workload));
    }
    FaultKinds.Means means = setup.means(place);
    List<String> kinds =
        UsageException.unlessGiven(() -> FaultKinds.expand(faults, place.nodes(), means));
    UsageException.refuse(
        !kinds.contains(FaultKind.KILL.word()), "explore needs the fault kill: add it to --faults");
    return new Target(
        place,
        List.copyOf(workloads),
        kinds,
        system.server().probe().reportsLeader(),
        StateSupport.of(place, system, workloads.stream().map(setup.workloads()::named).toList()),
        setup.workloads(),
        Reach.of(system));
  }

  /**
   * Lets part of the search use more nodes, unless the description or the hosts fix their number.
   */
  public Target withFreeSize() {
    boolean free =
        place.nodes() < MORE_NODES
            && place.own().hosts().isEmpty()
            && Descriptions.of(place.own()).flatMap(file -> file.defaults().nodes()).isEmpty();
    return with(kinds, reach.withMoreNodes(free));
  }

  /** Leaves out the chains of faults that were written for leader-based quorum protocols. */
  public Target withoutChains() {
    return with(kinds, reach.withoutChains());
  }

  public Target withStartDate(String date) {
    return new Target(
        place.withStartDate(date), workloads, kinds, namesLeader, states, catalog, reach);
  }

  private Target with(List<String> otherKinds, Reach other) {
    return new Target(place, workloads, otherKinds, namesLeader, states, catalog, other);
  }

  /** This target on virtual time, with a share of its trials on the {@code real} one. */
  Target sharing(Target real) {
    List<String> only = real.kinds.stream().filter(kind -> !kinds.contains(kind)).toList();
    // Those faults are aimed at disk calls, which real time must then observe too.
    List<String> more = real.watchesDisks() == watchesDisks() ? only : List.of();
    return with(
        Stream.concat(kinds.stream(), more.stream()).toList(),
        reach.with(new Reach.RealTime(real, only)));
  }

  /** Whether some trials run on virtual time and some on real time. */
  public boolean hasTwoHostings() {
    return reach.realTime() != null;
  }

  /**
   * The script, marked for real time if it is {@code wanted} there or has a fault that needs it.
   */
  Script placed(Script script, boolean wanted) {
    Reach.RealTime real = reach.realTime();
    return real != null && (wanted || !Collections.disjoint(script.kinds(), real.only()))
        ? script.onRealTime()
        : script;
  }

  /** The target with the hosting of a script, and only the faults that this has. */
  Target hosting(Script script) {
    Reach.RealTime real = reach.realTime();
    if (real == null || script.realTime()) {
      return real == null ? this : real.target();
    }
    return with(kinds.stream().filter(it -> !real.only().contains(it)).toList(), reach.with(null));
  }

  /** Like {@link #of}, but moves a built-in system into namespaces if that allows crash states. */
  public static Target preferringStates(RunSpec place, List<String> asked, List<String> faults)
      throws IOException {
    Target usual = of(place, asked, faults);
    if (!place.own().equals(RunSpec.Own.NONE)
        || place.settings().containsKey("firstPort")
        || !usual.watchesDisks()
        || !Backends.named(StateSupport.CLUSTER).unavailable().isEmpty()) {
      return usual;
    }
    try {
      Target moved = of(place.withCluster(StateSupport.CLUSTER), asked, faults);
      return moved.computesStates() ? moved : usual;
    } catch (UsageException _) {
      // A fault that was asked for does not work there.
      return usual;
    }
  }

  boolean computesStates() {
    return keepsData() && watchesDisks() && states.obstacle().isEmpty();
  }

  /** Whether a run of this script leaves disks on which the nodes can simply be started again. */
  boolean records(Script script) {
    return hosting(script).computesStates()
        && suitsStates(script.workload())
        && script.stretches().isEmpty()
        && script.clockKinds().isEmpty()
        && Collections.disjoint(
            script.kinds(), FaultKind.words(List.of(FaultKind.MEMBERSHIP, FaultKind.UPGRADE)));
  }

  boolean can(FaultKind kind) {
    return kinds.contains(kind.word());
  }

  /** Whether the nodes' disk calls are observed. */
  boolean watchesDisks() {
    return can(FaultKind.DISK_SLOW);
  }

  /** The script of a computed state names no workload. */
  private boolean suitsStates(String workload) {
    return !workload.isEmpty()
        && catalog.named(workload).abilities().contains(Workload.Ability.CRASH_STATES);
  }

  /** The workload of the first scripts: if possible, one that suits crash states. */
  String basicWorkload() {
    Stream<String> best = Stream.of("set", "register").filter(workloads::contains);
    return Stream.concat(best, workloads.stream())
        .filter(this::suitsStates)
        .findFirst()
        .orElse(workloads.getFirst());
  }

  /** The workloads that get stretches. */
  List<String> stretchWorkloads() {
    return workloads.stream().filter(name -> !stretches(name).kinds().isEmpty()).toList();
  }

  /** The kinds of fault for stretches; empty if the search can have none. */
  List<String> stretchKinds() {
    List<String> suited = stretchWorkloads();
    return suited.isEmpty() ? List.of() : stretches(suited.getFirst()).kinds();
  }

  /** Those, and the kinds that only deviations use. */
  List<String> walkKinds() {
    List<String> usual = stretchKinds();
    return Walks.usable(
        kinds.stream()
            .filter(it -> usual.contains(it) || it.equals(FaultKind.RESET.word()))
            .toList());
  }

  /** Three of four trials of stretches use registers, if they can. */
  String stretchWorkload(int trial) {
    List<String> suited = stretchWorkloads();
    String usual = suited.contains("register") ? "register" : suited.getFirst();
    return trial % 4 < 3 ? usual : suited.get(trial / 4 % suited.size());
  }

  private StretchDecision stretches(String workload) {
    Backend hosting = Backends.named(place.cluster());
    return StretchDecision.of(Origin.RESERVED, hosting, catalog.named(workload), place, kinds);
  }

  /** Whether a trial's seed and script repeat it exactly. */
  public boolean isDeterministic() {
    return Backends.named(place.cluster()).supports(Backend.Feature.EXACT_REPLAY);
  }

  boolean keepsData() {
    return place.faultPolicy().keepsData();
  }

  /** The command that explores this system. */
  public PastedCommand command() {
    String usual = reach.moreNodes() ? "" + place.nodes() : "";
    RunSpec named = hasTwoHostings() ? place.withCluster(Backends.PROCESS.name()) : place;
    return RepeatCommand.system("explore", named)
        .option("--nodes", place.nodes(), usual)
        .option("--bug", place.bug())
        .settings(place.settings());
  }

  /** The limitations of this search, as sentences for the user. */
  public List<String> limits() {
    List<String> limits = new ArrayList<>(diskLimits());
    if (stretchWorkloads().isEmpty()) {
      limits.add("No stretches are tried: " + stretches(basicWorkload()).reason() + ".");
    }
    return limits;
  }

  private List<String> diskLimits() {
    if (!keepsData()) {
      return List.of("The system keeps no data across restarts, so no crash points are tried.");
    }
    if (!watchesDisks()) {
      return List.of(
          "Disk calls cannot be observed, because FUSE is unavailable or --faults excludes"
              + " disk-slow. Nodes are crashed at log lines and role changes instead.");
    }
    return can(FaultKind.BIT_FLIP)
        ? List.of()
        : List.of(
            "File corruption is not tested: either the system does not claim to detect corruption"
                + " in any file, or --faults excludes bit-flip.");
  }

  /** The first of these workloads that is available, or else any. */
  String prefer(String... names) {
    return Stream.of(names).filter(workloads::contains).findFirst().orElse(workloads.getFirst());
  }

  /** The nodes' names in scripts, starting with the initial leader. */
  List<String> roles(boolean duringStart) {
    return duringStart || !namesLeader
        ? place.nodeNames()
        : IntStream.range(0, place.nodes()).mapToObj(at -> at == 0 ? "leader" : "f" + at).toList();
  }

  /** All roles except {@code some}. */
  List<String> without(List<String> some) {
    return roles(false).stream().filter(role -> !some.contains(role)).toList();
  }

  /** How many nodes may be down while the others serve. */
  int minority() {
    return (place.nodes() - 1) / 2;
  }

  /** The schedule file of a script. */
  String schedule(Script script) {
    return "workload=%s\nnodes=%d\nconcurrency=%d\nrate=%d\n%s%s%s"
        .formatted(
            script.workload(),
            sized(script).nodes(),
            sized(script).concurrency(),
            rate(script),
            watchesDisks() && script.stretches().isEmpty() ? PlanCodec.WATCH_DISKS + "=true\n" : "",
            script.duringStart() ? PlanCodec.DURING_START + "=true\n" : "",
            script.lines());
  }

  /**
   * A larger cluster has as many clients per node. Most trials of deviations have only a reader and
   * a writer per node, since the clients' starts are much of their cost.
   */
  private RunSpec sized(Script script) {
    if (script.watches() && !script.busy()) {
      return place.withConcurrency(Math.min(place.concurrency(), 2 * place.nodes()));
    }
    Integer nodes = script.nodes();
    return nodes == null
        ? place
        : place
            .withNodes(nodes)
            .withConcurrency(Math.ceilDiv(place.concurrency(), place.nodes()) * nodes);
  }

  private long rate(Script script) {
    if (script.watches()) {
      return WATCHING_RATE;
    }
    long usual = place.rate() > 0 ? (long) Math.ceil(place.rate()) : USUAL_RATE;
    if (!script.stretches().isEmpty()
        && place.rate() == 0) { // Stretches leave clients idle for most of the time.
      return 0;
    }
    return script.busy() ? BUSY_FACTOR * usual : usual;
  }

  /** A trial runs the text of its schedule, so a saved schedule is exactly the one tested. */
  ScriptedRun run(Script script, long seed) {
    RunSpec spec =
        sized(script)
            .withWorkload(script.workload())
            .withRate((double) rate(script))
            .withSeed(seed);
    return FaultSchedule.parse("a generated schedule", schedule(script))
        .on(spec, Descriptions.nodeGroups(spec));
  }
}
