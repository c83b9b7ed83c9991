package dev.assay.engine;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Secrets;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Clients;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.Topology;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.ClientFaultDraws;
import dev.assay.nemesis.FaultKinds;
import dev.assay.plugin.description.DescribedSecrets;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.RegisterWorkload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one run needs. A system's definition has state, so a test runs only once.
 *
 * @param spec the stored form, from which the same test can be defined again
 * @param system the servers with their launchers and claims, and the clients
 * @param rerun for a system that exists only in this process, the command that repeats the run if
 *     the seed is appended; otherwise empty
 * @param state the crash state on which the nodes start; null if they start without data
 */
public record TestDefinition(
    RunSpec spec,
    SystemDefinition system,
    Backend hosting,
    Workload workload,
    Faults faults,
    String rerun,
    @Nullable CrashState state) {
  public TestDefinition(
      RunSpec spec,
      SystemDefinition system,
      Backend hosting,
      Workload workload,
      Faults faults,
      String rerun) {
    this(spec, system, hosting, workload, faults, rerun, null);
  }

  /**
   * The fault plan.
   *
   * @param words the faults as the user named them
   * @param fixed whether the plan was recorded or written, so that the run may add no faults
   * @param leftOut kinds that the user may expect although the words omit them, with the reasons
   * @param notice a line to print before the run; empty if there is none
   */
  public record Faults(
      List<String> words,
      List<PlannedFault> plan,
      boolean fixed,
      Map<String, String> leftOut,
      String notice) {
    public Faults {
      words = List.copyOf(words);
      plan = List.copyOf(plan);
      leftOut = Map.copyOf(leftOut);
    }

    public Faults(List<String> words, List<PlannedFault> plan, boolean fixed) {
      this(words, plan, fixed, Map.of(), "");
    }
  }

  /** The settings of the main group's nodes, with secrets and the seeded bug, in a new map. */
  public Map<String, String> nodeSettings() {
    Map<String, String> settings = Secrets.revealed(spec.settings());
    if (!spec.bug().isEmpty()) {
      settings.put("bug", spec.bug());
    }
    return settings;
  }

  /** The secrets of the description and the settings. */
  public List<String> secrets() {
    List<String> secrets = new ArrayList<>(Secrets.environment(spec.settings()).values());
    system
        .server()
        .ability(DescribedSecrets.class)
        .ifPresent(own -> secrets.addAll(own.values(nodeSettings())));
    return secrets;
  }

  public Topology topology() {
    return NodeVersions.upgrading(system.topology(spec.nodes(), nodeSettings()), spec.faults());
  }

  /** The names of all nodes. */
  public NodeGroups nodeGroups() {
    return means().nodeGroups(spec.nodeNames());
  }

  /** The faults that the hosting can inject into the system. */
  public FaultKinds.Means means() {
    return hosting.means(system, spec.settings(), spec.own());
  }

  /** The same test, if its hosting is virtual time, with this variation. */
  public TestDefinition with(ReplayOverrides variation) {
    return variation.equals(hosting.variation())
        ? this
        : new TestDefinition(spec, system, hosting.with(variation), workload, faults, rerun, state);
  }

  /** The same test with a script's faults and time limit. */
  public TestDefinition with(ScriptedRun script) {
    Faults scripted = new Faults(script.faultWords(), script.plan(), true);
    return new TestDefinition(script.spec(), system, hosting, workload, scripted, rerun).varied();
  }

  /**
   * Applies the run's variety: omits features of the workload, adds its extras and the drawn
   * settings as far as these clients and nodes have them, and limits the size of values to what the
   * clients can handle.
   */
  public TestDefinition varied() {
    Map<String, String> settings = new TreeMap<>(spec.variety().tuning());
    if (!settings.isEmpty()) {
      settings.keySet().retainAll(tunable());
    }
    RunSpec tuned = spec;
    if (!settings.isEmpty()) {
      settings.putAll(spec.settings());
      tuned = spec.withSettings(settings);
    }
    if (spec.variety().valueBytes() > 0) {
      int bytes = Math.min(spec.variety().valueBytes(), largestValue());
      tuned = tuned.withVariety(spec.variety().withValueBytes(bytes));
    }
    Workload trimmed =
        workload instanceof BuiltInWorkload ours
            ? ours.without(spec.variety().features().without())
                .with(spec.variety().features().chosen())
            : workload;
    if (trimmed instanceof BuiltInWorkload ours && ours.extras().contains(BuiltInWorkload.LEASES)) {
      trimmed = leasing(ours);
    }
    List<String> extras =
        new ArrayList<>(trimmed instanceof BuiltInWorkload ours ? ours.chosen() : List.of());
    // A search recognises its trials of leases by this, whatever their workload is.
    if (claimsLease()
        && spec.variety().features().chosen().contains(BuiltInWorkload.LEASES)
        && !offersLeases()) {
      extras.add(BuiltInWorkload.LEASES);
    }
    tuned = tuned.withVariety(tuned.variety().withExtras(extras).withProbes(sendsProbes()));
    return new TestDefinition(tuned, system, hosting, trimmed, faults, rerun, state);
  }

  /**
   * Probes need a register that fails over with the workload's data. They would break the
   * consecutive revisions that a workload may expect, and tell nothing new about a lock.
   */
  private boolean sendsProbes() {
    Clients clients = system.clients();
    return spec.variety().probes()
        && workload instanceof BuiltInWorkload ours
        && !ours.hasHolders()
        && ours.calls() != BuiltInWorkload.Calls.REVISIONS
        && spec.own().endpoints().isEmpty()
        && Sharding.of(system).isEmpty()
        && (ours instanceof RegisterWorkload
            || clients instanceof Clients.Sessions
            || (clients.arePrograms()
                && clients.operations().containsAll(List.of("read", "write"))));
  }

  /** Whether the user has claimed a lease. */
  boolean claimsLease() {
    return system.server().lease().isClaimed() && !system.server().lease().builtIn();
  }

  private boolean offersLeases() {
    return workload instanceof BuiltInWorkload ours
        && ours.extras().contains(BuiltInWorkload.LEASES);
  }

  /**
   * The system's claims if the run's clients are resident, or if its locks lack a claim; else
   * {@link LeaseClaims#NONE}.
   */
  public LeaseClaims lease() {
    LeaseClaims claims = system.server().lease();
    if (claims.isUnstated()) {
      return offersLeases() ? claims : LeaseClaims.NONE;
    }
    boolean resident =
        offersLeases()
            ? ((BuiltInWorkload) workload).holdsLeases()
            : !claims.builtIn()
                && !spec.variety().features().without().contains(BuiltInWorkload.LEASES);
    return resident && state == null ? claims : LeaseClaims.NONE;
  }

  /**
   * A user's claim always applies. The sessions of a built-in client count only if the run asks for
   * that and has no stretches, which reach more with clients that they may hold back and replace.
   */
  private BuiltInWorkload leasing(BuiltInWorkload ours) {
    LeaseClaims claims = system.server().lease();
    Plan plan = Plan.of(faults.plan());
    if (ours.calls().needsLease()) {
      Arguments.refuse(
          !plan.stretches().isEmpty(), "the workload " + ours.name() + " supports no stretches");
      return ours.leasing(claims, system.claims().recoveryMillis());
    }
    boolean asked =
        (ours.chosen().contains(BuiltInWorkload.LEASES) || hitsClients())
            && plan.stretches().isEmpty();
    boolean on =
        (asked || !claims.builtIn())
            && !spec.variety().features().without().contains(BuiltInWorkload.LEASES);
    return ours.leasing(on ? claims : LeaseClaims.NONE, system.claims().recoveryMillis());
  }

  /** Whether it has faults of clients. */
  boolean hitsClients() {
    return spec.faults().stream()
        .flatMap(it -> FaultKind.of(it).stream())
        .anyMatch(FaultKind::hitsClient);
  }

  /** The plan that a run's seed gives. */
  public static List<PlannedFault> drawnPlan(
      RunSpec spec, SystemDefinition system, Backend hosting, Workload workload) {
    NodeGroups groups =
        hosting.means(system, spec.settings(), spec.own()).nodeGroups(spec.nodeNames());
    boolean locks = workload instanceof BuiltInWorkload ours && ours.hasHolders();
    var faults = new ClientFaultDraws(system.server().lease().millis(), locks);
    return faults.fitted(hosting.plan(spec, groups), new Seed(spec.seed()).fork("clients"));
  }

  /** The size to which its values can be padded. Finding it may start the client program. */
  int largestValue() {
    return BuiltInWorkload.largestValue(
        workload, () -> system.clients().largestValue(spec.settings()));
  }

  /** The settings of the nodes that a search may vary. */
  Set<String> tunable() {
    return system
        .server()
        .ability(Abilities.Tunable.class)
        .filter(_ -> spec.own().endpoints().isEmpty())
        .<Set<String>>map(it -> new TreeSet<>(it.choices().keySet()))
        .orElse(Set.of());
  }

  /** The same test for a user who named no faults: it reports what the defaults leave out. */
  public TestDefinition withOmissionsReported() {
    Faults noted =
        new Faults(
            faults.words, faults.plan, faults.fixed, hosting.omittedByDefault(this), faults.notice);
    return new TestDefinition(spec, system, hosting, workload, noted, rerun);
  }

  public TestDefinition withNotice(String notice) {
    Faults noted = new Faults(faults.words, faults.plan, faults.fixed, faults.leftOut, notice);
    return new TestDefinition(spec, system, hosting, workload, noted, rerun, state);
  }

  public TestDefinition with(Backend other) {
    return new TestDefinition(spec, system, other, workload, faults, rerun, state);
  }

  public TestDefinition with(SystemDefinition other) {
    return new TestDefinition(spec, other, hosting, workload, faults, rerun, state);
  }

  /** The test that recovers from a crash state instead of injecting faults. */
  public TestDefinition on(CrashState crash) {
    crash.requireFits(spec);
    Faults none = new Faults(List.of("none"), List.of(), true);
    return new TestDefinition(spec, system, hosting, workload, none, rerun, crash);
  }

  /**
   * Executes and checks the run, writing its files under {@code out}.
   *
   * @throws UsageException for an invalid setting
   * @throws dev.assay.cluster.EnvironmentException if this machine lacks a prerequisite
   * @throws NotStartedException if the servers did not serve
   * @throws InterruptedRunException if the user interrupted the run
   */
  public RunResult run(Path out, RunListener listener) throws IOException, InterruptedException {
    return Run.execute(this, out, listener);
  }
}
