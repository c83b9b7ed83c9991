package dev.assay.engine.define;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Secrets;
import dev.assay.core.run.StartDate;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.Backend;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.Sharding;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.backend.ComposedSystem;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.engine.system.Systems;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.nemesis.EssentialFaults;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.RandomPlan;
import dev.assay.plugin.description.DescribedSystem;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.BuiltInWorkload.Calls;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A loaded system, its hosting and the known workloads; {@code rerun} is as in {@link
 * TestDefinition}.
 */
public record TestSetup(
    SystemDefinition system, Backend hosting, WorkloadCatalog workloads, String rerun) {
  private static final Pattern TIMEOUTS =
      Pattern.compile(
          "(?i)^(?!m..Session).*(time|heartbeat|elect|(sync|init)Limit|multiplier|ttl|lease)");

  /** Loads what a stored run names. Throws {@link UsageException} for an unknown name. */
  public static TestSetup of(RunSpec spec) throws IOException {
    return of(spec, Backends.named(spec.cluster()));
  }

  public static TestSetup of(RunSpec spec, Backend hosting) throws IOException {
    SystemProvider supplied = Systems.supplied(spec.own(), spec.system());
    return of(spec, provider(spec, supplied, hosting), hosting, "");
  }

  static TestSetup of(RunSpec spec, SystemProvider provider, Backend hosting, String rerun) {
    Map<String, String> connect = spec.own().connect();
    SystemProvider chosen =
        provider instanceof DescribedSystem file && spec.own().endpoints().isEmpty()
            ? file.connecting(connect)
            : provider;
    SystemDefinition defined =
        UsageException.unlessGiven(() -> chosen.define(Secrets.revealed(spec.settings())));
    boolean composed = !spec.own().compose().isEmpty() && hosting.name().equals(StartDate.CLUSTER);
    SystemDefinition placed = composed ? ComposedSystem.of(defined, spec.own()) : defined;
    SystemDefinition system =
        connect.isEmpty()
            ? placed
            : placed.with(Abilities.SharedLogin.class, new Abilities.SharedLogin());
    return new TestSetup(
        ServerSurvey.applied(system, spec.own()),
        hosting,
        WorkloadCatalog.of(spec.own().plugin()),
        rerun);
  }

  /** Masks the secrets of a stored run, which an earlier version may have recorded. */
  public static RunSpec withoutSecrets(RunSpec spec) throws IOException {
    SystemProvider supplied = Systems.supplied(spec.own(), spec.system());
    SystemProvider provider = provider(spec, supplied, Backends.named(spec.cluster()));
    return spec.withSettings(hidden(provider, spec.settings()));
  }

  /** The settings, with a mask for each secret. */
  static Map<String, String> hidden(SystemProvider provider, Map<String, String> settings) {
    if (provider instanceof DescribedSystem described) {
      return Secrets.hide(settings, key -> described.description().secrets().includes(key));
    }
    return Secrets.hide(settings, Secrets::isName);
  }

  /** {@code supplied} is the user's own system, or null for the built-in one of {@code spec}. */
  static SystemProvider provider(RunSpec spec, @Nullable SystemProvider supplied, Backend hosting)
      throws IOException {
    SystemProvider provider =
        hosting.embeddedSystem(spec.system(), supplied != null).orElse(supplied);
    if (provider != null) {
      return provider;
    }
    boolean started = spec.own().endpoints().isEmpty();
    return started ? Systems.named(spec.system()) : Systems.client(spec.system());
  }

  public static TestDefinition define(ScriptedRun run) throws IOException {
    return of(run.spec()).test(run.spec(), run.faultWords(), run.plan());
  }

  /** Without a {@code plan}, the hosting draws one from the seed, and any open settings too. */
  public TestDefinition test(
      RunSpec asked, List<String> faultWords, @Nullable List<PlannedFault> plan) {
    if (plan != null) {
      return test(asked, new TestDefinition.Faults(faultWords, plan, true));
    }
    RunSpec spec = UsageException.unlessGiven(() -> hosting.completed(asked));
    List<PlannedFault> drawn =
        TestDefinition.drawnPlan(spec, system, hosting, workloads.named(spec.workload()));
    if (system.server().ability(Abilities.LastingDamage.class).isPresent()) {
      drawn = RandomPlan.damagingOneMinority(drawn);
    }
    return test(spec, new TestDefinition.Faults(faultWords, drawn, false));
  }

  public TestDefinition test(RunSpec spec, TestDefinition.Faults faults) {
    Workload workload =
        Sharding.of(system)
            .map(shards -> shards.workload(spec))
            .orElseGet(() -> forClients(spec, workloads.named(spec.workload())));
    return new TestDefinition(
            spec, system, hosting.withArchives(archives()), workload, faults, rerun)
        .varied();
  }

  /** The source of the class-data archives for this system's runs. */
  public ClassArchives archives() {
    return new ClassArchives(() -> !unserved().containsKey("register"), TestSetup::define);
  }

  private Workload forClients(RunSpec spec, Workload workload) {
    if (!(workload instanceof BuiltInWorkload ours)) {
      return workload;
    }
    if (!ours.extras().contains(BuiltInWorkload.DELETES)) {
      BuiltInWorkload fitted = ours.forClient(system.clients()::operations);
      for (Habit habit : Habit.among(ours.extras())) {
        fitted = has(habit, spec) ? fitted : fitted.lacking(habit.word());
      }
      return fitted;
    }
    Set<String> declared = system.clients().operations();
    BuiltInWorkload fitted = ours.forClient(() -> declared);
    return deletes(spec, declared) ? fitted : fitted.lacking(BuiltInWorkload.DELETES);
  }

  private boolean has(Habit habit, RunSpec spec) {
    return system.clients().arePrograms()
        && system.server().lease().isOfUser()
        && (!habit.needsVirtualTime() || spec.cluster().equals(StartDate.CLUSTER))
        && (!habit.isDeclared() || system.clients().habits().contains(habit.word()));
  }

  /**
   * Whether the clients can delete a register. A {@code delete} that another workload needs may
   * have other keys, and a plugin's own tree may lack the request.
   */
  private boolean deletes(RunSpec spec, Set<String> declared) {
    if (!declared.contains("read")) {
      return spec.own().plugin().isEmpty();
    }
    return declared.contains("delete")
        && workloads.names().stream()
            .map(workloads::named)
            .filter(it -> !(it instanceof BuiltInWorkload ours) || ours.calls() != Calls.NONE)
            .noneMatch(it -> it.needs().contains("delete") && declared.containsAll(it.needs()));
  }

  /** The extras of these workloads that the clients can perform, and that any trial may have. */
  public List<String> extras(RunSpec spec, List<String> names) {
    return names.stream()
        .map(workloads::named)
        .flatMap(it -> it instanceof BuiltInWorkload ours ? ours.extras().stream() : Stream.empty())
        .distinct()
        .filter(it -> !it.equals(BuiltInWorkload.LEASES))
        .filter(it -> Habit.of(it).map(habit -> has(habit, spec)).orElse(true))
        .filter(it ->
            !it.equals(BuiltInWorkload.DELETES) || deletes(spec, system.clients().operations()))
        .toList();
  }

  /** What decides which situations these workloads can have. */
  public SystemTraits traits(RunSpec place, List<String> names) {
    LeaseClaims lease = system.server().lease();
    return new SystemTraits(
        EssentialFaults.claimed(place, means(place), lease),
        system.claims().failoverMillis() > 0,
        system.claims().recoveryMillis(),
        system.clients().followsLeader(),
        system.server().probe().reportsLeader(),
        system.claims().powerLoss() != Claims.PowerLoss.MINORITY,
        List.copyOf(system.server().nonVoters()),
        lease,
        extras(place, names));
  }

  /**
   * A new run with the extras that are on by default. The seeds of the simulator and of seeded bugs
   * are pinned, so those runs have none.
   */
  public static RunSpec withUsualExtras(RunSpec spec, Backend hosting) {
    List<String> extras = new ArrayList<>(List.of(BuiltInWorkload.DELETES, BuiltInWorkload.LEASES));
    Stream.of(Habit.values()).map(Habit::word).forEach(extras::add);
    return isPinned(spec, hosting)
        ? spec
        : spec.withVariety(spec.variety().withExtras(extras).withProbes(true));
  }

  /** A new run that measures its outages, unless its seed is pinned. */
  public static RunSpec withProbes(RunSpec spec, Backend hosting) {
    return spec.withVariety(spec.variety().withProbes(!isPinned(spec, hosting)));
  }

  private static boolean isPinned(RunSpec spec, Backend hosting) {
    return hosting.deterministic() || !spec.bug().isEmpty();
  }

  /** The settings that decide how soon the system notices a failure, as far as they are known. */
  public static Map<String, String> timeouts(RunSpec spec) throws IOException {
    SystemProvider supplied = Systems.supplied(spec.own(), spec.system());
    SystemProvider provider = provider(spec, supplied, Backends.named(spec.cluster()));
    boolean ours = spec.own().endpoints().isEmpty() && spec.own().compose().isEmpty();
    Map<String, String> all = new TreeMap<>(ours ? provider.usualSettings() : Map.of());
    all.putAll(spec.settings());
    all.keySet().removeIf(TIMEOUTS.asPredicate().negate());
    return hidden(provider, all);
  }

  /** The faults that the hosting can inject into the system. */
  public FaultKinds.Means means(RunSpec spec) {
    return hosting.means(system, spec.settings(), spec.own());
  }

  /** Throws if the system lacks the run's workload, or this machine cannot start the system. */
  public void requireReady(RunSpec spec) throws EnvironmentException {
    Map<String, String> unserved = unserved();
    String why = unserved.get(workloads.named(spec.workload()).name());
    List<String> served = new ArrayList<>(workloads.names());
    served.removeAll(unserved.keySet());
    UsageException.refuse(
        why != null,
        "the system %s does not support the workload %s: %s; %s"
            .formatted(
                system.name(),
                spec.workload(),
                why,
                served.isEmpty()
                    ? "it supports no other either; docs/reference/operations.md has their needs"
                    : "supported workloads: " + String.join(", ", served)));
    String missing = hosting.missing(system, spec.settings());
    EnvironmentException.refuse(!missing.isEmpty(), missing);
  }

  /** Throws {@link UsageException} if one of these keys asks for TLS or a login in vain. */
  void requireTestedSecurity(Set<String> keys, Map<String, String> settings) {
    var untested = system.server().ability(Abilities.UntestedSecurity.class);
    for (String key : new TreeSet<>(keys)) {
      String name = key.replaceFirst("^" + Pattern.quote(NodeVersions.OLDER), "");
      UsageException.refuse(
          untested.filter(it -> it.includes(name, settings)).isPresent(),
          ("--set %s would not be tested, because this run connects to %s without TLS or a login:"
                  + " omit it, or see --set secure=true in docs/reference/systems.md")
              .formatted(key, system.name()));
    }
  }

  /** The usual workload, or all that the client supports if it has no registers. */
  List<String> defaultWorkloads(String usual) {
    List<String> served = new ArrayList<>(workloads.withOwn(Workloads.strict()));
    served.removeAll(unserved().keySet());
    return served.isEmpty()
            || served.contains(usual)
            || system.clients().operations().contains("read")
        ? List.of(usual)
        : served;
  }

  /** The workloads that cannot be run on the system, each with the reason. */
  public Map<String, String> unserved() {
    Map<String, String> unserved = new TreeMap<>();
    try {
      if (!system.server().lease().isClaimed()) {
        Workloads.declared().stream()
            .filter(it -> it.calls().needsLease())
            .forEach(it -> unserved.put(it.name(), "the workload needs claims.lease"));
      }
      unserved.putAll(system.clients().unsupportedWorkloads());
      unserved.putAll(Workloads.unsupported(workloads.own(), system.clients().operations()));
      unserved.putAll(Workloads.unsupported(Workloads.declared(), system.clients().operations()));
      unserved.putAll(Workloads.specialExcept(system.clients().specialWorkloads()));
    } catch (IllegalArgumentException wrong) {
      throw new UsageException(ErrorText.message(wrong));
    } catch (UncheckedIOException e) {
      // A client program that cannot start is not a bug in Assay.
      IOException cause = Objects.requireNonNull(e.getCause());
      throw new UncheckedIOException(
          new EnvironmentException(String.valueOf(cause.getMessage()), cause));
    }
    if (system.claims().transactions().isEmpty()) {
      Workloads.transactional()
          .forEach(name -> unserved.put(name, "the client has no transactions with reads"));
    }
    system.server().ability(Abilities.Lacks.class).ifPresent(it -> unserved.putAll(it.workloads()));
    if (system.server().ability(Abilities.SharedLogin.class).isPresent()) {
      unserved.putIfAbsent("access", "its clients need identities of their own, but share a login");
    }
    Sharding.of(system).ifPresent(shards -> unserved.putAll(shards.unsupportedWorkloads()));
    return unserved;
  }
}
