package dev.assay.engine.define;

import static dev.assay.engine.RunOption.BUG;
import static dev.assay.engine.RunOption.CLUSTER;
import static dev.assay.engine.RunOption.NODES;
import static dev.assay.engine.RunOption.RATE;
import static dev.assay.engine.RunOption.SEED;
import static dev.assay.engine.RunOption.START_DATE;
import static dev.assay.engine.RunOption.SYSTEM;
import static dev.assay.engine.RunOption.TIME_LIMIT;
import static dev.assay.engine.UsageException.refuse;
import static dev.assay.engine.UsageException.unlessGiven;
import static dev.assay.engine.UsageException.within;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StartDate;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.SecureSetting;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.Backend;
import dev.assay.engine.CrashState;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.Sharding;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.backend.BorrowedBackend;
import dev.assay.engine.backend.ComposeBackend;
import dev.assay.engine.backend.FittedRun;
import dev.assay.engine.cover.CoverScope;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.engine.define.RunRequest.Resolved;
import dev.assay.engine.system.Descriptions;
import dev.assay.engine.system.SystemExtension;
import dev.assay.engine.system.Systems;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.DefaultFaults;
import dev.assay.nemesis.EssentialFaults;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.plugin.OwnServer;
import dev.assay.plugin.description.DescribedSystem;
import dev.assay.plugin.description.Description;
import dev.assay.plugin.system.OwnSystem;
import dev.assay.plugin.system.ProtocolSystem;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates a request, and fills in its open values from a base: an earlier run, the run that
 * exposes a seeded bug, or the defaults.
 */
final class RequestResolver {

  private static final int MOST_NODES = 9;
  private static final int MOST_CLIENTS = 500;
  private static final String NOT_FOR_ENDPOINTS =
      " does not apply to the running servers of --endpoints";

  private final RunRequest request;
  private final Optional<Description> file;

  /** The request's own values; those that it leaves open are the defaults. */
  private final RunSpec given;

  /**
   * A run with the request's options, whose system and nodes are resolved; {@code notice} explains
   * a changed hosting.
   */
  private record Placed(RunSpec spec, TestSetup setup, String notice) {
    List<String> defaultFaults(List<String> listed) {
      FaultKinds.Means means = setup.means(spec);
      LeaseClaims lease = setup.system().server().lease();
      return means
          .maintenance()
          .addedTo(or(listed, DefaultFaults.words(spec.nodes(), means, lease)));
    }
  }

  RequestResolver(RunRequest request) {
    this.request = request;
    this.file = Descriptions.of(request.own);
    this.given = request.over(RunRequest.DEFAULTS);
  }

  List<Resolved> tests() throws IOException {
    if (request.from != null) {
      return replays(ReplayComparison.of(request, request.from));
    }
    long seed = request.has(SEED) ? given.seed() : new SecureRandom().nextInt(Integer.MAX_VALUE);
    RunSpec base = request.has(BUG) ? exposing(given.bug(), seed) : defaults().withSeed(seed);
    List<String> words =
        request.has(BUG)
            ? base.faults()
            : file.map(each -> each.defaults().faults()).orElse(List.of());
    List<String> asked = or(request.faults, words);
    List<String> workloads = Descriptions.workloads(request.workloads, request.own);
    List<Resolved> all = new ArrayList<>();
    for (String workload : workloads) {
      all.add(new Resolved(drawn(base, capable(base, asked), workload, words), null));
    }
    if (workloads.isEmpty()) {
      Placed placed = capable(base, asked);
      for (String workload : placed.setup().defaultWorkloads(base.workload())) {
        // A system serves only one run.
        all.add(
            new Resolved(
                drawn(base, all.isEmpty() ? placed : capable(base, asked), workload, words), null));
      }
    }
    return all;
  }

  /** A run whose faults are drawn from its seed; the {@code usual} ones unless others are given. */
  private TestDefinition drawn(RunSpec base, Placed placed, String workload, List<String> usual)
      throws IOException {
    boolean byDefault = request.faults.isEmpty() && request.from == null && !request.has(BUG);
    TestSetup setup = placed.setup();
    List<String> listed = withClaimedRollback(or(request.faults, usual));
    List<String> named = byDefault ? placed.defaultFaults(listed) : listed;
    List<String> words =
        Sharding.of(setup.system()).map(shards -> shards.faultWords(named)).orElse(named);
    FittedRun fitted = completed(placed, workload, sameCluster() ? base.faults() : words);
    RunSpec spec =
        request.from == null
            ? TestSetup.withUsualExtras(fitted.spec(), setup.hosting())
            : fitted.spec();
    setup.requireReady(spec);
    String dropped = base.variety().notice(spec.cluster());
    String notice = (placed.notice() + "\n" + fitted.stretches().notice()).strip();
    Optional<ScriptedRun> aimed =
        byDefault
            ? aimed(spec, setup, words).filter(it -> hasNamed(it, listed, spec))
            : Optional.empty();
    TestDefinition test =
        aimed
            .map(it -> setup.test(it.spec(), words, it.plan()).withNotice(placed.notice()))
            .orElseGet(
                () -> setup.test(spec, words, null).withNotice((notice + "\n" + dropped).strip()));
    return byDefault ? test.withOmissionsReported() : test;
  }

  private List<String> withClaimedRollback(List<String> words) {
    boolean claimed = file.filter(Description::claimsRollback).isPresent();
    return claimed && words.contains(FaultKind.UPGRADE.word())
        ? Stream.concat(words.stream(), Stream.of(FaultKind.ROLLBACK.word())).distinct().toList()
        : words;
  }

  /**
   * The situations for holders under the user's own lease, unless the faults' times are given. A
   * drawn fault seldom hits a holder for long enough. Other workloads have stretches instead.
   */
  private Optional<ScriptedRun> aimed(RunSpec spec, TestSetup setup, List<String> words) {
    LeaseClaims lease = setup.system().server().lease();
    if (!lease.isClaimed() || lease.builtIn() || given.faultPolicy().paced()) {
      return Optional.empty();
    }
    List<String> workloads = List.of(spec.workload());
    SystemTraits traits = setup.traits(spec, workloads);
    FaultKinds.Means means = setup.means(spec);
    RunSpec place = spec.withFaultPolicy(means.usual());
    return Optional.of(FaultKinds.expand(words, spec.nodes(), means))
        .filter(_ -> traits.hasHolders(spec.workload()))
        .flatMap(kinds -> new CoverScope(place, traits, workloads, kinds).sample())
        .map(run -> run.on(place, means.nodeGroups(spec.nodeNames())));
  }

  /** Whether the run has each kind that a description's defaults name. Some have no situation. */
  private static boolean hasNamed(ScriptedRun aimed, List<String> listed, RunSpec drawn) {
    List<String> named = drawn.faults().stream().filter(listed::contains).toList();
    return EssentialFaults.unused(
            named.stream().map(Situation::faultOf).toList(), aimed.spec().faults())
        .isEmpty();
  }

  private List<Resolved> replays(ReplayComparison comparison) throws IOException {
    RunDescription earlier = comparison.earlier();
    RunSpec base = earlier.spec();
    Optional<CrashState> state = CrashState.in(comparison.files().folder());
    List<Resolved> all = new ArrayList<>();
    for (String workload : or(request.workloads, List.of(base.workload()))) {
      Placed placed = placed(base);
      RunSpec asked = withLoad(placed, workload, placed.spec().cluster().equals(base.cluster()));
      Replay replay = comparison.with(asked, placed.setup());
      // A crash state refuses other faults, which only a drawn run would have.
      TestDefinition test =
          replay.keepsFaults() && (state.isEmpty() || request.faults.isEmpty())
              ? repeated(earlier, replay, asked, placed.setup())
              : drawn(base, placed, workload, earlier.faultWords());
      all.add(new Resolved(state.map(test::on).orElse(test), replay));
    }
    return all;
  }

  /** A run with the faults and the conditions of an earlier one. */
  private static TestDefinition repeated(
      RunDescription earlier, Replay replay, RunSpec asked, TestSetup setup) throws IOException {
    boolean changed = !replay.changes().isEmpty();
    RunSpec spec = changed ? unlessGiven(() -> setup.hosting().completed(asked)) : asked;
    setup.requireReady(spec);
    // A changed run may take another course. Only if that could hide a violation is it unknown.
    Backend hosting =
        changed && replay.verdict() == Verdict.VALID
            ? setup.hosting().resembling(earlier)
            : setup.hosting().replaying(earlier, replay.earlier(), replay.changes());
    boolean draws = !changed && hosting.drawsAgain(earlier);
    TestDefinition test =
        new TestSetup(setup.system(), hosting, setup.workloads(), setup.rerun())
            .test(spec, earlier.faultWords(), draws ? null : earlier.plan());
    ReplayOverrides variation =
        spec.cluster().equals(StartDate.CLUSTER)
            ? ReplayOverrides.of(earlier.hosted())
            : ReplayOverrides.NONE;
    // Under another load, the names of the chosen operations stand for other ones.
    boolean sameLoad =
        spec.concurrency() == earlier.spec().concurrency() && spec.rate() == earlier.spec().rate();
    return test.with(sameLoad ? variation : variation.sending(null));
  }

  RunSpec place(List<String> words, Consumer<String> notice) throws IOException {
    Placed placed = capable(defaults(), words);
    Optional.of(placed.notice()).filter(it -> !it.isEmpty()).ifPresent(notice);
    return completed(placed, RunRequest.DEFAULTS.workload(), List.of("none")).spec();
  }

  private static List<String> or(List<String> given, List<String> otherwise) {
    return given.isEmpty() ? otherwise : given;
  }

  private RunSpec defaults() {
    return file.map(each -> Descriptions.defaults(each, RunRequest.DEFAULTS))
        .orElse(RunRequest.DEFAULTS);
  }

  private RunSpec exposing(String bug, long seed) {
    Backend remote = request.own.hosts().isEmpty() ? null : Backends.HOSTS;
    Backend hosting = request.has(CLUSTER) ? Backends.named(given.cluster()) : remote;
    boolean customized = !request.workloads.isEmpty() || !request.faults.isEmpty();
    String system = given.system();
    return SystemExtension.of(system)
        .orElseThrow(() -> noBugs(system, bug))
        .exposing(bug, hosting, customized, seed);
  }

  private static UsageException noBugs(String system, String bug) {
    return new UsageException("the system " + system + " has no seeded bugs: omit --bug " + bug);
  }

  /** Whether a run is repeated on the same cluster, and so keeps its expanded fault kinds. */
  private boolean sameCluster() {
    return request.from != null
        && request.faults.isEmpty()
        && !request.has(CLUSTER)
        && !request.has(NODES)
        && !request.has(SYSTEM)
        && request.own.equals(RunSpec.Own.NONE);
  }

  private Placed placed(RunSpec base) throws IOException {
    RunSpec asked = request.over(base);
    RunSpec.Own own =
        OwnOptions.merged(
            request.own, request.has(CLUSTER) ? base.own().withHosts(List.of()) : base.own());
    Backend hosting = hosting(asked, own);
    refuse(
        !own.connect().isEmpty()
            && !hasUsersServers(own)
            && own.endpoints().isEmpty()
            && own.file().isEmpty(),
        "--connect is for servers that you have configured; for a built-in one, use --set"
            + " secure=true (docs/reference/systems.md)");
    SystemProvider supplied = supplied(asked, own);
    if (supplied instanceof DescribedSystem described && own.compose().isEmpty()) {
      Descriptions.requireCluster(described.description(), hosting.name());
    }
    int others =
        supplied instanceof DescribedSystem it ? Descriptions.otherNodes(it.description()) : 0;
    RunSpec spec =
        asked
            .withSystem(supplied == null ? asked.system() : supplied.name())
            .withCluster(hosting.name())
            .withNodes(nodes(asked, own, others))
            .withOwn(own)
            .withVariety(asked.variety().on(hosting.name()))
            .withStartDate(startDate(asked, hosting));
    SystemProvider provider = TestSetup.provider(spec, supplied, hosting);
    spec = spec.withSettings(TestSetup.hidden(provider, settings(asked, own, provider)));
    return new Placed(spec, loaded(spec, provider, supplied == null, hosting), "");
  }

  private boolean hasUsersServers(RunSpec.Own own) {
    return request.containers != null || !own.compose().isEmpty();
  }

  private Map<String, String> settings(RunSpec asked, RunSpec.Own own, SystemProvider provider) {
    boolean usersServers = hasUsersServers(own);
    Map<String, String> settings =
        new TreeMap<>(usersServers ? provider.stockSettings() : Map.of());
    if (!usersServers && own.endpoints().isEmpty()) {
      settings.putAll(provider.settingsFor(request.faults));
    }
    settings.putAll(asked.settings());
    refuse(
        !own.endpoints().isEmpty() && !settings.isEmpty() && !(provider instanceof ProtocolSystem),
        "--set" + NOT_FOR_ENDPOINTS);
    refuse(
        usersServers && settings.containsKey(SecureSetting.KEY),
        "--set secure does not apply to your own containers: give their credentials with"
            + " --connect");
    return settings;
  }

  /**
   * Places the run where it can have the claimed faults that these words imply. Without them, it
   * would be valid whether or not the claims are true.
   */
  private Placed capable(RunSpec base, List<String> words) throws IOException {
    Placed usual = placed(base);
    String cluster = usual.spec().cluster();
    if (file.isEmpty() || cluster.equals(StartDate.CLUSTER)) {
      return usual;
    }
    SortedMap<String, String> lacking =
        unlessGiven(() -> ClaimedFaults.lacking(usual.spec(), usual.setup(), words));
    if (lacking.isEmpty()) {
      return usual;
    }
    String lack =
        "the description's claims cover the fault %s, which is not possible here: %s"
            .formatted(lacking.firstKey(), lacking.firstEntry().getValue());
    boolean virtual =
        !lacking.containsKey(FaultKind.BIT_FLIP.word()) && Backends.VIRTUAL.unavailable().isEmpty();
    EnvironmentException.refuse(
        !virtual || request.has(CLUSTER) || !cluster.equals(Backends.NAMESPACE.name()),
        "%s; %sname the faults to test in --faults"
            .formatted(lack, virtual ? "use --cluster virtual, or " : ""));
    Placed moved = placed(base.withCluster(StartDate.CLUSTER));
    return new Placed(moved.spec(), moved.setup(), "using virtual time, because " + lack);
  }

  private String startDate(RunSpec asked, Backend hosting) {
    if (!hosting.name().equals(StartDate.CLUSTER)) {
      refuse(request.has(START_DATE), StartDate.OPTION + " needs --cluster virtual");
      return "";
    }
    return asked.startDate().isEmpty()
        ? StartDate.after(new Stopwatch().began()).toString()
        : asked.startDate();
  }

  /** Loads the system, and rejects a bug, settings or a hosting that it does not support. */
  private TestSetup loaded(
      RunSpec spec, SystemProvider provider, boolean builtIn, Backend hosting) {
    if (!spec.bug().isEmpty()) {
      SystemExtension.of(spec.system())
          .filter(_ -> builtIn)
          .orElseThrow(() -> noBugs(spec.system(), spec.bug()))
          .requireBug(spec.bug());
    }
    SystemExtension.ALL.stream()
        .filter(other -> !other.system().equals(spec.system()))
        .forEach(other -> other.requireUnused(spec.settings()));
    boolean inProcess = request.server != null || request.containers != null;
    TestSetup setup = TestSetup.of(spec, provider, hosting, inProcess ? request.rerun : "");
    if (builtIn) {
      var known = setup.system().server().ability(SystemExtension.KnownSettings.class);
      known.ifPresent(settings -> settings.require(given.settings()));
      setup.requireTestedSecurity(given.settings().keySet(), spec.settings());
    } else {
      refuse(
          !(provider instanceof DescribedSystem) && !hosting.runs(setup.system(), spec.settings()),
          "the system " + spec.system() + " runs only as local processes: use --cluster process");
    }
    return setup;
  }

  /** Adds the workload, and validates the load. A new hosting may limit the usual rate. */
  private RunSpec withLoad(Placed placed, String workload, boolean sameHosting) {
    RunSpec spec = placed.spec();
    double rate =
        sameHosting || request.has(RATE) ? spec.rate() : placed.setup().hosting().rate(spec.rate());
    refuse(!(rate >= 0 && rate <= 1e6), "--rate must be between 0 and 1000000, not " + rate);
    return spec.withWorkload(placed.setup().workloads().named(workload).name())
        .withConcurrency(within("--concurrency", spec.concurrency(), 1, MOST_CLIENTS))
        .withRate(rate);
  }

  /** Adds the workload, the clients and the faults. */
  private FittedRun completed(Placed placed, String name, List<String> words) {
    RunSpec base = placed.spec();
    FaultKinds.Means means = placed.setup().means(base);
    List<String> exact = sameCluster() ? means.naming(words) : words;
    Backend hosting = placed.setup().hosting();
    Workload workload = placed.setup().workloads().named(name);
    RunSpec spec =
        withLoad(placed, name, sameCluster())
            .withFaults(unlessGiven(() -> FaultKinds.expand(exact, base.nodes(), means)));
    FaultPolicy earlier = base.faultPolicy();
    boolean sameTimes = request.from != null && !given.faultPolicy().paced();
    if (sameCluster() && sameTimes && !request.has(TIME_LIMIT)) {
      // A repeated run keeps its fault timing even if shrinking has left no room for it.
      FaultPolicy same =
          new FaultPolicy(earlier.duration(), earlier.interval(), means.usual().keepsData())
              .steadyIf(earlier.steady())
              .optionalIf(earlier.optional() && spec.faults().equals(base.faults()));
      return FittedRun.repeating(hosting, workload, spec.withFaultPolicy(same), base);
    }
    FaultPolicy asked =
        earlier.swarm().isEmpty() ? given.faultPolicy().over(earlier) : given.faultPolicy();
    FaultFit fit = new FaultFit(asked, request.has(TIME_LIMIT) || sameTimes);
    return unlessGiven(() -> FittedRun.of(hosting, workload, fit, spec, words, means.usual()));
  }

  /** The size of the main group, beside {@code others} nodes of other groups. */
  private int nodes(RunSpec asked, RunSpec.Own own, int others) throws IOException {
    if (!own.compose().isEmpty()) {
      refuse(others > 0, "--compose cannot start a description's groups: use --cluster docker");
      return within(
          "the number of nodes in --compose", ComposeBackend.read(own).nodes(), 1, MOST_NODES);
    }
    if (!own.endpoints().isEmpty()) {
      return within("the number of --endpoints", own.endpoints().size(), 1, MOST_NODES);
    }
    if (!own.hosts().isEmpty()) {
      int hosts = own.hosts().size();
      int needed = others + (request.has(NODES) ? asked.nodes() : 1);
      refuse(
          others > 0 && hosts < needed,
          "each node of each group needs a host of its own: give at least %d --hosts, not %d"
              .formatted(needed, hosts));
      int most = within("the number of --hosts", hosts, 1, MOST_NODES + others) - others;
      boolean open = request.from == null && !request.has(NODES);
      return within("on these hosts, --nodes", open ? most : asked.nodes(), 1, most);
    }
    int nodes = request.containers == null ? asked.nodes() : request.containers.ids().size();
    return within("--nodes", nodes, 1, MOST_NODES);
  }

  private Backend hosting(RunSpec asked, RunSpec.Own own) {
    boolean serversGiven = request.has(CLUSTER) || request.has(NODES) || request.has(BUG);
    if (!own.compose().isEmpty()) {
      boolean virtual =
          asked.cluster().equals(StartDate.CLUSTER)
              && (request.has(CLUSTER) || request.from != null);
      refuse(
          (request.has(CLUSTER) && !virtual) || request.has(NODES) || request.has(BUG),
          "--compose defines the servers: omit --nodes, --bug, and any --cluster but virtual");
      return virtual ? Backends.VIRTUAL : Backends.COMPOSE;
    }
    if (!own.endpoints().isEmpty()) {
      refuse(request.has(CLUSTER), "--cluster" + NOT_FOR_ENDPOINTS);
      refuse(request.has(NODES), "--nodes" + NOT_FOR_ENDPOINTS);
      refuse(request.has(BUG) || !asked.bug().isEmpty(), "--bug" + NOT_FOR_ENDPOINTS);
      return Backends.ENDPOINTS;
    }
    if (!own.hosts().isEmpty()) {
      refuse(request.has(CLUSTER), "--hosts sets where the nodes run: omit --cluster");
      return Backends.HOSTS;
    }
    if (request.containers != null) {
      refuse(
          serversGiven,
          "the test's containers define the cluster: omit the options cluster, nodes and bug");
      return new BorrowedBackend(request.containers);
    }
    Backend named = Backends.named(asked.cluster());
    refuse(!named.notSelectable().isEmpty(), named.notSelectable());
    return named;
  }

  /** The user-supplied system; null for a built-in one. */
  private @Nullable SystemProvider supplied(RunSpec asked, RunSpec.Own own) throws IOException {
    boolean named = request.has(SYSTEM);
    refuse(!own.client().isEmpty() && named, "give either --client or --system");
    refuse(!own.file().isEmpty() && named, "give either --file or --system");
    OwnServer server = request.server;
    if (server != null) {
      return unlessGiven(() -> OwnSystem.ofTest(server, request.lease));
    }
    if (request.containers != null) {
      return Systems.client(asked.system());
    }
    boolean samePlugin = own.plugin().equals(asked.own().plugin());
    return Systems.supplied(own, named || samePlugin ? asked.system() : null);
  }
}
