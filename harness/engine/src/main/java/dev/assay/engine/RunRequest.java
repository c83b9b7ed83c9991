package dev.assay.engine;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.checker.KnownNames;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.backend.Backend;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.backend.ComposeBackend;
import dev.assay.engine.bugs.Hunt;
import dev.assay.engine.bugs.Hunts;
import dev.assay.engine.system.Descriptions;
import dev.assay.engine.system.Systems;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.plugin.description.DescribedSystem;
import dev.assay.server.runtime.ServerConfig;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request for runs. Null or empty values come from an earlier run or from the defaults.
 *
 * @param workloads run one after the other
 * @param faults fault kinds and groups
 * @param from the folder of an earlier run to repeat
 * @param times the timing of faults
 */
public record RunRequest(
    @Nullable String system,
    @Nullable String cluster,
    @Nullable Integer nodes,
    List<String> workloads,
    List<String> faults,
    @Nullable Integer concurrency,
    @Nullable Double rate,
    @Nullable Duration timeLimit,
    @Nullable Long seed,
    @Nullable String bug,
    Map<String, String> settings,
    UserSystem own,
    @Nullable Path from,
    FaultPolicy times) {

  /** The default run, but without faults. */
  public static final RunSpec DEFAULTS =
      new RunSpec("reference", "process", 3, "register", List.of(), 10, 0, 30_000, 0, "", Map.of());

  private static final List<String> DEFAULT_FAULTS = List.of("mixed");
  private static final int MOST_NODES = 9;
  private static final int MOST_CLIENTS = 500;

  /** One run per workload. Throws {@link UsageException} for an invalid request. */
  public List<ChosenRun> chosen() throws IOException {
    RunSpec base = defaults();
    List<String> words =
        Descriptions.of(own.given())
            .map(file -> file.defaults().faults())
            .filter(named -> !named.isEmpty())
            .orElse(DEFAULT_FAULTS);
    List<PlannedFault> plan = null;
    long drawn = new SecureRandom().nextInt(Integer.MAX_VALUE);
    if (from != null) {
      RunDescription earlier = RecordedRun.forReplay(from, own.given().plugin());
      base = earlier.spec();
      words = earlier.faultWords();
      plan = earlier.plan();
      drawn = base.seed();
    } else if (bug != null) {
      base = hunted(hunt(bug), drawn);
      words = base.faults();
    }
    if (!faults.isEmpty()) {
      words = faults;
    }
    words = withRingChanges(words, base);
    List<ChosenRun> all = new ArrayList<>();
    List<String> asked = sameCluster() ? base.faults() : words;
    List<String> named = from == null ? Descriptions.workloads(workloads, own.given()) : workloads;
    for (String workload : named.isEmpty() ? List.of(base.workload()) : named) {
      RunSpec spec = spec(base, workload, asked, drawn);
      requireRingPossible(spec);
      requireServed(spec);
      all.add(new ChosenRun(spec, words, spec.equals(base) ? plan : null, own.brought()));
    }
    return all;
  }

  /** The requested cluster and system, regardless of which workloads the system supports. */
  public RunSpec place() throws IOException {
    RunSpec spec = spec(defaults(), DEFAULTS.workload(), faults, 0);
    requireRingPossible(spec);
    return spec;
  }

  private RunSpec defaults() {
    return Descriptions.of(own.given())
        .map(file -> Descriptions.defaults(file, DEFAULTS))
        .orElse(DEFAULTS);
  }

  private void requireServed(RunSpec spec) throws IOException {
    SystemProvider brought =
        own.brought() == null ? Systems.brought(spec.own(), spec.system()) : own.brought().system();
    if (brought != null) {
      Systems.requireServed(Systems.define(brought, spec.settings()), spec);
    } else if (Backends.of(spec).simulated()) {
      refuse(Workloads.of(spec.workload()).isEmpty(), "the simulator runs only built-in workloads");
      var _ = UsageException.unlessGiven(() -> Workloads.simulated(spec.workload()));
    }
  }

  /** On a ring, the groups {@code mixed} and {@code all} include ring changes. */
  private List<String> withRingChanges(List<String> words, RunSpec base) {
    boolean ring = UsageException.unlessGiven(() -> RingRuns.ensembles(settings(base))) > 1;
    String change = ActionKind.RING_CHANGE.word();
    return ring && (words.contains("mixed") || words.contains("all"))
        ? Stream.concat(words.stream(), Stream.of(change)).distinct().toList()
        : words;
  }

  private Map<String, String> settings(RunSpec base) {
    Map<String, String> both = new TreeMap<>(base.settings());
    both.putAll(settings);
    return both;
  }

  private static void requireRingPossible(RunSpec spec) {
    refuse(
        spec.settings().containsKey(RingRuns.ENSEMBLES) && !spec.system().equals(DEFAULTS.system()),
        "only the reference server can be sharded over ensembles: omit --ensembles");
    String why = RingRuns.refusal(spec.workload(), spec.settings());
    refuse(!why.isEmpty(), why);
  }

  /** A repeated run keeps its fault timing even if shrinking has left no room for it. */
  private RunSpec fitted(RunSpec spec, FaultPolicy earlier, List<String> words, FaultPolicy usual) {
    if (sameCluster() && !times.paced() && timeLimit == null) {
      return spec.withFaultPolicy(
          new FaultPolicy(earlier.duration(), earlier.interval(), usual.keepsData()));
    }
    FaultFit fit =
        new FaultFit(times.over(earlier), timeLimit != null || (from != null && !times.paced()));
    return UsageException.unlessGiven(
        () -> fit.applied(spec, words, usual, Backends.of(spec).simulated()));
  }

  /** Whether a run is repeated on the same cluster, and so keeps its expanded fault kinds. */
  private boolean sameCluster() {
    return from != null
        && faults.isEmpty()
        && cluster == null
        && nodes == null
        && system == null
        && own.none();
  }

  /** The run for a seeded bug; in the simulator, by default, exactly the one a search tries. */
  private RunSpec hunted(Hunt hunt, long drawn) {
    boolean processes = hunt.where().contains("process");
    boolean local = own.given().hosts().isEmpty();
    boolean simulated = cluster == null ? local && !processes : Backends.named(cluster).simulated();
    if (simulated && workloads.isEmpty() && faults.isEmpty()) {
      return hunt.spec(seed == null ? drawn : seed);
    }
    return DEFAULTS
        .withWorkload(hunt.scene().workload())
        .withFaults(simulated || !processes ? hunt.scene().faults() : hunt.realFaults())
        .withSettings(hunt.enabling(simulated ? Map.of() : hunt.realSettings()));
  }

  private static Hunt hunt(String bug) {
    return UsageException.unlessGiven(() -> Hunts.of(Hunts.bug(bug)));
  }

  private RunSpec spec(RunSpec base, String workload, List<String> words, long drawn)
      throws IOException {
    RunSpec.Own mine = own.chosen(cluster == null ? base.own() : base.own().withHosts(List.of()));
    boolean outside = !mine.endpoints().isEmpty();
    if (outside) {
      requireNothingOfServers(base);
    }
    Backend where = where(base, mine);
    if (mine.compose().isEmpty()) {
      Descriptions.of(mine).ifPresent(file -> Descriptions.requireCluster(file, where.name()));
    }
    int count = count(base, mine);
    int clients = concurrency == null ? base.concurrency() : concurrency;
    Map<String, String> all = settings(base);
    String seeded = bug == null ? base.bug() : bug;
    SystemProvider brought = brought(base, mine);
    String name = brought != null ? brought.name() : system == null ? base.system() : system;
    requireRunnable(name, brought, where, seeded);
    boolean started = !where.simulated() && !outside;
    boolean loaded = brought == null && (started || !mine.faultCommands().isEmpty());
    SystemProvider tested = loaded ? Systems.named(name) : brought;
    FaultKinds.Means means =
        where.means(tested == null ? null : Systems.define(tested, all), all, mine);
    List<String> exact = sameCluster() ? means.naming(words) : words;
    RunSpec spec =
        new RunSpec(
            name,
            where.name(),
            count,
            WorkloadCatalog.of(mine.plugin()).named(workload).name(),
            UsageException.unlessGiven(() -> FaultKinds.expand(exact, count, means)),
            UsageException.within("--concurrency", clients, 1, MOST_CLIENTS),
            checkedRate(rate == null ? base.rate() : rate),
            timeLimit == null ? base.timeLimitMillis() : timeLimit.toMillis(),
            seed == null ? drawn : seed,
            seeded,
            mine.compose().isEmpty() ? all : ofUsersServers(name, all),
            mine);
    return fitted(spec, base.faultPolicy(), words, means.usual());
  }

  private static double checkedRate(double rate) {
    refuse(!(rate >= 0 && rate <= 1e6), "--rate must be between 0 and 1000000, not " + rate);
    return rate;
  }

  private int count(RunSpec base, RunSpec.Own mine) throws IOException {
    int others = Descriptions.otherNodes(mine);
    if (!mine.compose().isEmpty()) {
      refuse(others > 0, "--compose cannot start a description's groups: use --cluster docker");
      refuse(
          cluster != null || nodes != null || bug != null,
          "--compose defines the servers: omit --cluster, --nodes and --bug");
      int services = ComposeBackend.read(mine).nodes();
      return UsageException.within("the number of nodes in --compose", services, 1, MOST_NODES);
    }
    if (!mine.hosts().isEmpty()) {
      int most = mine.hosts().size() - others;
      int needed = others + (nodes == null ? 1 : nodes);
      refuse(
          others > 0 && mine.hosts().size() < needed,
          "each node of each group needs a host of its own: give at least %d --hosts, not %d"
              .formatted(needed, mine.hosts().size()));
      var _ = UsageException.within("the number of --hosts", most + others, 1, MOST_NODES + others);
      int usual = from == null ? most : base.nodes();
      return UsageException.within(
          "on these hosts, --nodes", nodes == null ? usual : nodes, 1, most);
    }
    return mine.endpoints().isEmpty()
        ? UsageException.within("--nodes", nodes == null ? base.nodes() : nodes, 1, MOST_NODES)
        : UsageException.within(
            "the number of --endpoints", mine.endpoints().size(), 1, MOST_NODES);
  }

  private Backend where(RunSpec base, RunSpec.Own mine) {
    if (!mine.compose().isEmpty()) {
      return Backends.COMPOSE;
    }
    if (!mine.endpoints().isEmpty()) {
      return Backends.ENDPOINTS;
    }
    if (!mine.hosts().isEmpty()) {
      refuse(cluster != null, "--hosts sets where the nodes run: omit --cluster");
      return Backends.HOSTS;
    }
    if (own.brought() != null && own.brought().containers() != null) {
      return Backends.BORROWED;
    }
    Backend where = Backends.named(cluster == null ? base.cluster() : cluster);
    refuse(!where.notSelectable().isEmpty(), where.notSelectable());
    return where;
  }

  /** Rejects options for starting servers, since these are already running. */
  private void requireNothingOfServers(RunSpec base) {
    boolean bugs = bug != null || !base.bug().isEmpty();
    boolean set = !settings.isEmpty() || !base.settings().isEmpty();
    String wrong =
        cluster != null
            ? "--cluster"
            : nodes != null ? "--nodes" : bugs ? "--bug" : set ? "--set" : "";
    refuse(!wrong.isEmpty(), wrong + " does not apply to the running servers of --endpoints");
  }

  /** The user-supplied system; null for a built-in one. */
  private @Nullable SystemProvider brought(RunSpec base, RunSpec.Own mine) throws IOException {
    refuse(!mine.client().isEmpty() && system != null, "give either --client or --system");
    refuse(!mine.file().isEmpty() && system != null, "give either --file or --system");
    boolean same = mine.plugin().equals(base.own().plugin());
    return own.brought() == null
        ? Systems.brought(mine, system == null && same ? base.system() : system)
        : own.brought().system();
  }

  /** Only the reference server is simulated and has seeded bugs. */
  private void requireRunnable(
      String name, @Nullable SystemProvider brought, Backend where, String seeded) {
    if (!seeded.isEmpty()) {
      hunt(seeded);
    }
    String subject = "the system " + name;
    if (brought != null || !name.equals(DEFAULTS.system())) {
      refuse(!seeded.isEmpty(), subject + " has no seeded bugs: omit --bug " + seeded);
      boolean runs =
          brought == null
              || brought instanceof DescribedSystem
              || where.runs(Systems.define(brought, settings), settings);
      refuse(!runs, subject + " runs only as local processes: use --cluster process");
      refuse(where.simulated(), subject + " cannot be simulated: use --cluster process");
    } else if (!where.simulated()) {
      requireKnown(settings);
    }
  }

  /** Rejects settings that the reference server would ignore, making the verdict misleading. */
  public static void requireKnown(Map<String, String> settings) {
    Set<String> ofClusters = Set.of("firstPort", "heap", "image", RingRuns.ENSEMBLES);
    Set<String> keys = new TreeSet<>(ServerConfig.keys());
    Set<String> bugs = Hunts.all().stream().map(Hunt::name).collect(Collectors.toSet());
    settings.forEach((key, value) -> {
      String name = key.replaceFirst("^" + Pattern.quote(NodeVersions.OLDER), "");
      String wrong = "--set %s=%s: %s; for your own server, also give --plugin JAR";
      String unknown = KnownNames.unknown("reference-server setting", name, keys);
      refuse(
          !keys.contains(name) && !ofClusters.contains(name), wrong.formatted(key, value, unknown));
      for (String word : name.equals("bug") ? value.split(",", -1) : new String[0]) {
        refuse(
            !word.isBlank() && !bugs.contains(word.strip()),
            wrong.formatted(key, value, "the reference server has no seeded bug of that name"));
      }
    });
  }

  /** The harness's short default tick would demand too fast a failover of the user's servers. */
  private static Map<String, String> ofUsersServers(String system, Map<String, String> settings) {
    Map<String, String> all = new TreeMap<>(settings);
    if (Set.of(DEFAULTS.system(), "zookeeper").contains(system)) {
      all.putIfAbsent("tickTime", "2000");
    }
    return all;
  }

  /**
   * This request on containers that the user has started; its settings then describe how their
   * servers are configured. {@code again} is the command that repeats it, without the seed.
   */
  public RunRequest on(UsersContainers containers, String again) throws IOException {
    refuse(
        cluster != null || nodes != null || bug != null,
        "the test's containers define the cluster: omit the options cluster, nodes and bug");
    SystemProvider tested =
        own.brought() != null
            ? own.brought().system()
            : Systems.client(system == null ? DEFAULTS.system() : system);
    Map<String, String> all = ofUsersServers(tested.name(), settings);
    UserSystem theirs = new UserSystem(new ChosenRun.Brought(tested, again, containers));
    return new RunRequest(
        null,
        null,
        containers.ids().size(),
        workloads,
        faults,
        concurrency,
        rate,
        timeLimit,
        seed,
        null,
        all,
        theirs,
        null,
        times);
  }
}
