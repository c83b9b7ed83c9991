package dev.assay.search.trial;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.plan.Fault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.run.Variety;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.Backend;
import dev.assay.engine.StretchDecision;
import dev.assay.engine.StretchDecision.Origin;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.engine.define.TestSetup;
import dev.assay.engine.system.Descriptions;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.Walks;
import dev.assay.plugin.description.Description;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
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
    Scope scope) {
  /** The most nodes that the search chooses by itself. */
  private static final int MORE_NODES = 5;

  /**
   * One trial in this many omits no feature of its workload. A search has few trials of each kind,
   * and a bug may need several features at once.
   */
  private static final int COMPLETE = 3;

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
    List<String> supported = new ArrayList<>(setup.workloads().withOwn(Workloads.strict()));
    supported.removeAll(setup.unserved().keySet());
    List<String> named = Descriptions.workloads(asked, place.own());
    List<String> workloads = named.isEmpty() ? supported : named;
    List<String> unselected =
        supported.stream().filter(it -> asked.isEmpty() && !workloads.contains(it)).toList();
    UsageException.refuse(
        workloads.isEmpty(),
        "the system has no default workload: pass --workload, or see"
            + " docs/reference/operations.md for what the client must declare");
    for (String workload : workloads) {
      setup.requireReady(place.withWorkload(workload));
    }
    SystemTraits traits = setup.traits(place, workloads);
    LeaseClaims lease = traits.lease();
    AllowedFaults allowed = AllowedFaults.of(faults, place.nodes(), setup.means(place), lease);
    return new Target(
        place,
        List.copyOf(workloads),
        allowed.kinds(),
        traits.namesLeader(),
        StateSupport.of(place, system, workloads.stream().map(setup.workloads()::named).toList()),
        setup.workloads(),
        Scope.of(
            system,
            allowed.unavailable(),
            new Scope.Clients(system.clients()::largestValue, unselected),
            traits));
  }

  /**
   * Lets part of the search use more nodes, unless the description or the hosts fix their number.
   */
  public Target withFreeSize() {
    boolean free =
        place.nodes() < MORE_NODES
            && !lease().ofClient()
            && place.own().hosts().isEmpty()
            && place.own().compose().isEmpty()
            && Descriptions.of(place.own()).flatMap(file -> file.defaults().nodes()).isEmpty();
    return with(kinds, scope.withMoreNodes(free));
  }

  /** Leaves out the chains of faults that were written for leader-based quorum protocols. */
  public Target withoutChains() {
    return with(kinds, scope.withoutChains());
  }

  public Target withStartDate(String date) {
    return new Target(
        place.withStartDate(date), workloads, kinds, namesLeader, states, catalog, scope);
  }

  Target with(List<String> otherKinds, Scope other) {
    return new Target(place, workloads, otherKinds, namesLeader, states, catalog, other);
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

  /**
   * Whether the search crashes nodes at crash points, which needs kills and data that outlasts
   * them.
   */
  public boolean triesCrashes() {
    return keepsData() && can(FaultKind.KILL) && !lease().ofClient();
  }

  public boolean computesStates() {
    return triesCrashes() && watchesDisks() && states.obstacle().isEmpty();
  }

  /** Whether a run of this trial leaves disks on which the nodes can simply be started again. */
  public boolean records(Trial trial) {
    return computesStates()
        && suitsStates(trial.workload())
        && trial.seeksCrashPoints()
        && trial.faults().stream()
            .map(Fault::definition)
            .noneMatch(kind ->
                kind.track() == FaultKind.Track.CLOCK
                    || states.isSpoiledBy(kind)
                    || kind == FaultKind.MEMBERSHIP
                    || kind == FaultKind.UPGRADE);
  }

  public boolean can(FaultKind kind) {
    return kinds.contains(kind.word());
  }

  /** Whether all nodes may lose power at once. */
  public boolean canBlackOut() {
    return can(FaultKind.POWER_LOSS) && states.blackouts();
  }

  /** Whether the nodes' disk calls are observed. */
  public boolean watchesDisks() {
    return can(FaultKind.DISK_SLOW);
  }

  /** The trial of a computed state names no workload. */
  private boolean suitsStates(String workload) {
    return !workload.isEmpty() && Workload.Ability.CRASH_STATES.suits(catalog.named(workload));
  }

  /** The workload of the first trials: if possible, one that suits crash states. */
  public String basicWorkload() {
    Stream<String> best = Stream.of("set", "register").filter(workloads::contains);
    return Stream.concat(best, workloads.stream())
        .filter(this::suitsStates)
        .findFirst()
        .orElse(workloads.getFirst());
  }

  /** The workloads of most trials: the basic one, and that with the highest priority. */
  public List<String> mainWorkloads() {
    return List.of(basicWorkload(), foremost(workloads));
  }

  /** Of these workloads, the one with the highest priority. */
  String foremost(List<String> some) {
    return Collections.max(some, Comparator.comparingInt(this::priority));
  }

  /** Whether every workload is one of locks or elections. */
  public boolean hasOnlyLeases() {
    return workloads.stream().allMatch(this::locks);
  }

  /** The workloads that get stretches. */
  public List<String> stretchWorkloads() {
    return workloads.stream().filter(name -> !stretches(name).kinds().isEmpty()).toList();
  }

  /** The kinds of fault for chains; empty if the search can have none. */
  public List<String> stretchKinds() {
    List<String> suited = stretchWorkloads();
    return suited.isEmpty() ? List.of() : stretches(suited.getFirst()).kinds();
  }

  /** Those, and the kinds that only deviations use. */
  public List<String> walkKinds() {
    List<String> usual = stretchKinds();
    return Walks.usable(
        kinds.stream().filter(it -> usual.contains(it) || Walks.OWN_KINDS.contains(it)).toList());
  }

  /** See {@link BuiltInWorkload#priority}. */
  int priority(String workload) {
    return catalog.named(workload) instanceof BuiltInWorkload ours ? ours.priority() : 0;
  }

  /** The extras of a workload that the clients can perform. */
  public List<String> extras(String workload) {
    return catalog.named(workload) instanceof BuiltInWorkload ours
        ? ours.with(scope.traits().extras()).chosen()
        : List.of();
  }

  /** The trial with drawn settings of the nodes, and drawn features of its workload. */
  public Trial varied(Trial trial, RandomGenerator random) {
    Map<String, List<String>> settings = new TreeMap<>(scope.tunable().choices());
    settings.keySet().removeAll(place.settings().keySet());
    List<String> features =
        catalog.named(trial.workload()) instanceof BuiltInWorkload ours
            ? ours.features()
            : List.of();
    List<String> extras = extras(trial.workload());
    if (settings.isEmpty() && features.isEmpty() && extras.isEmpty()) {
      return trial;
    }
    TrialSetup shape = trial.shape();
    boolean complete = !features.isEmpty() && random.nextInt(COMPLETE) == 0;
    Variety variety =
        Objects.requireNonNullElse(shape.variety(), Variety.USUAL)
            .drawing(settings, complete ? List.of() : features, extras, random);
    return trial.with(
        new TrialSetup(shape.nodes(), shape.clients(), shape.rate(), variety, shape.seed()));
  }

  /** The size to which a trial may pad this workload's values; 0 if it may not. */
  public int largestValue(String workload) {
    return BuiltInWorkload.largestValue(
        catalog.named(workload), () -> scope.clients().largestValue().applyAsInt(place.settings()));
  }

  /** How many writes a node of this trial must miss to need a snapshot; 0 if that is not known. */
  public int writesToOutrun(Trial trial) {
    Map<String, String> settings =
        new TreeMap<>(Objects.requireNonNullElse(trial.shape().variety(), Variety.USUAL).tuning());
    settings.putAll(place.settings());
    return scope.tunable().writesToOutrun(settings);
  }

  /** The same for a typical trial. */
  public int writesForSnapshot() {
    return writesToOutrun(varied(Trial.of(workloads.getFirst()), new Seed(place.seed()).random()));
  }

  /** Which stretches a workload can have here, or why it can have none. */
  public StretchDecision stretches(String workload) {
    Backend hosting = Backends.named(place.cluster());
    return StretchDecision.of(Origin.SEARCH, hosting, catalog.named(workload), place, kinds);
  }

  /** Whether a trial's seed and trial repeat it exactly. */
  public boolean isDeterministic() {
    return Backends.named(place.cluster()).supports(Backend.Feature.EXACT_REPLAY);
  }

  /** Whether the nodes seem to be JVMs. A wrong guess costs one short run. */
  public boolean runsJvms() {
    return Descriptions.of(place.own())
        .map(Description::runsJava)
        .orElseGet(() -> place.system().equals("zookeeper"));
  }

  public LeaseClaims lease() {
    return scope.traits().lease();
  }

  /** Whether the clients of this workload hold locks or lead. */
  public boolean locks(String workload) {
    return catalog.named(workload) instanceof BuiltInWorkload ours
        && ours.extras().contains(BuiltInWorkload.LEASES);
  }

  public boolean keepsData() {
    return place.faultPolicy().keepsData();
  }

  /** The first of these workloads that is available, or else any. */
  public String prefer(String... names) {
    return Stream.of(names).filter(workloads::contains).findFirst().orElse(workloads.getFirst());
  }

  /** The nodes' names in trials, starting with the initial leader. */
  public List<String> roles(boolean duringStart) {
    return duringStart || !namesLeader
        ? place.nodeNames()
        : IntStream.range(0, place.nodes()).mapToObj(at -> at == 0 ? "leader" : "f" + at).toList();
  }

  /** All roles except {@code some}. */
  public List<String> without(List<String> some) {
    return roles(false).stream().filter(role -> !some.contains(role)).toList();
  }

  /** The nodes that do not vote, as far as that is known yet. */
  public List<String> nonVoters() {
    return scope.nonVoters().among(place.nodeNames());
  }

  /** The {@link #roles} of the voters. */
  public List<String> voters() {
    return namesLeader
        ? roles(false).subList(0, place.nodes() - nonVoters().size())
        : place.nodeNames().stream().filter(node -> !nonVoters().contains(node)).toList();
  }

  /** How many voters may be down while the others serve. */
  public int minority() {
    return (voters().size() - 1) / 2;
  }
}
