package dev.assay.plugin.description;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.txn.Consistency;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.Claims;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.history.fault.FaultKind;
import dev.assay.plugin.program.Greeting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates a description.
 *
 * @param protocol the built-in system that it names as client
 * @param builtIns finds the systems of its groups, or throws {@link IllegalArgumentException}
 * @param connect the options of {@code --connect}
 */
public record DescribedSystem(
    Description description,
    @Nullable SystemProvider protocol,
    Function<String, SystemProvider> builtIns,
    Map<String, String> connect)
    implements SystemProvider {
  public DescribedSystem(
      Description description,
      @Nullable SystemProvider protocol,
      Function<String, SystemProvider> builtIns) {
    this(description, protocol, builtIns, Map.of());
  }

  public DescribedSystem connecting(Map<String, String> options) {
    return new DescribedSystem(description, protocol, builtIns, options);
  }

  /** The file in a run's folder that lists the calls of hooks. */
  public static final String HOOKS_LOG = "hooks.log";

  private record Tuning(Map<String, List<String>> choices, int writes)
      implements Abilities.Tunable {
    @Override
    public int writesToOutrun(Map<String, String> settings) {
      return writes;
    }
  }

  @Override
  public String name() {
    return description.name;
  }

  @Override
  public Map<String, String> usualSettings() {
    Map<String, String> usual = new TreeMap<>();
    description
        .placeholders
        .global(Map.of())
        .forEach((name, value) -> {
          if (name.startsWith("set.")) {
            usual.put(name.substring("set.".length()), value);
          }
        });
    return usual;
  }

  @Override
  public SystemDefinition define(Map<String, String> settings) {
    settings.forEach(this::check);
    description.secrets().remember(settings);
    Map<String, String> global = description.placeholders.global(settings);
    SystemDefinition builtIn =
        protocol == null ? null : description.client.define(protocol, global);
    ClientProgram program = new ClientProgram(description, Map.copyOf(settings));
    NodeHooks hooks = new NodeHooks(description);
    StartHook started = new StartHook(hooks, description.port);
    ClientSecurity security = description.client.security(global, connect);
    var clients = new DescribedClients(description, builtIn, security, program, hooks, started);
    StatusProbe status = builtIn == null ? null : builtIn.server().probe();
    NodeProbes probes = new NodeProbes(description, hooks, started, status, program);
    ServerDefinition server =
        description.isOfCommands()
            ? ofGreeting(program, hooks, probes)
            : ofFile(settings, builtIn, hooks, probes)
                .with(Abilities.Bootstrap.class, clients)
                .with(Abilities.AfterStart.class, hooks.has(StartHook.NAME) ? started : null);
    return new SystemDefinition(
        server
            .with(Abilities.VirtualTime.class, virtualTime(builtIn))
            .with(Abilities.SharedLogin.class, Abilities.SharedLogin.when(!security.none()))
            .with(LeaseClaims.class, lease(builtIn, program)),
        clients,
        description.groups.stream()
            .map(group -> group.define(settings, global, builtIns))
            .toList());
  }

  private ServerDefinition ofFile(
      Map<String, String> settings,
      @Nullable SystemDefinition builtIn,
      NodeHooks hooks,
      NodeProbes probes) {
    DescribedLauncher launcher = new DescribedLauncher(description, hooks, "");
    ServerDefinition server =
        description.isStock()
            ? new StockServer(description, launcher, settings, builtIns).definition(claims(builtIn))
            : new ServerDefinition(name(), launcher, probes, claims(builtIn))
                .with(Abilities.Containers.class, launcher);
    String checked = description.claims.checkedFiles();
    return withClaims(server)
        .with(DescribedSecrets.class, description.secrets())
        .with(Abilities.CheckedFiles.class, Abilities.CheckedFiles.matching(checked))
        .with(Membership.class, description.changesMembers() ? hooks : null)
        .with(Abilities.Outage.class, hooks.has("outage") ? hooks : null)
        .with(Abilities.UpgradeSteps.class, hooks.hasUpgradeSteps() ? hooks : null)
        .withActions(description.actions.stream().map(each -> each.runBy(hooks)).toList())
        .with(Abilities.Tunable.class, new Tuning(description.varied, description.snapshotAfter))
        .with(Abilities.NonVoters.class, new Abilities.NonVoters(description.nonVoters))
        .with(Bounds.class, description.bounds)
        .with(Abilities.User.class, description.user.orElse(null));
  }

  /** Without a file, the client program states the claims, and changes the members. */
  private ServerDefinition ofGreeting(ClientProgram program, NodeHooks hooks, NodeProbes probes) {
    Greeting stated = program.greeting();
    Claims claims =
        new Claims(
            description.claims.recovery().toMillis(),
            Math.max(0, stated.failoverMillis()),
            stated.keepsData(),
            stated.consistency(),
            true);
    boolean members = stated.operations().containsAll(List.of("members", "leave", "join"));
    DescribedLauncher launcher = new DescribedLauncher(description, hooks, stated.server());
    return new ServerDefinition(name(), launcher, probes, claims)
        .with(Abilities.CheckedFiles.class, Abilities.CheckedFiles.matching(stated.log()))
        .with(Membership.class, members ? program : null);
  }

  private void check(String key, String value) {
    String plain = key.replaceFirst("^older\\.", "");
    if (!description.isOfCommands()
        && description.groups.stream().noneMatch(group -> group.takes(key))
        && !description.isOfSystem(key)
        && !description.isVariable(plain)) {
      description.placeholders.check(plain, value, description.secrets().includes(key));
    }
  }

  private static Abilities.@Nullable VirtualTime virtualTime(@Nullable SystemDefinition builtIn) {
    boolean clients =
        builtIn == null || builtIn.server().ability(Abilities.VirtualTime.class).isPresent();
    return clients ? new Abilities.VirtualTime(true) : null;
  }

  /** A built-in client asks its server for sessions of the claimed length. */
  private @Nullable LeaseClaims lease(@Nullable SystemDefinition builtIn, ClientProgram program) {
    LeaseClaims own = description.lease;
    if (builtIn == null) {
      return own.isUnstated() ? LeaseClaims.of(program.greeting().leaseMillis()) : own;
    }
    return Optional.of(builtIn.server().lease())
        .filter(LeaseClaims::isClaimed)
        .map(usual -> own.isClaimed() ? own : usual)
        .map(it ->
            new LeaseClaims(
                it.millis(), 0, own.wallClock(), own.ofClient(), true, own.handoverMillis()))
        .orElse(null);
  }

  private ServerDefinition withClaims(ServerDefinition server) {
    Description.Claims own = description.claims;
    ActionKind[] ending =
        Stream.of(FaultKind.values())
            .filter(kind -> !own.restarts() && kind.mayEndProcess())
            .flatMap(kind -> ActionKind.of(kind.action()).stream())
            .toArray(ActionKind[]::new);
    return server
        .without("the description claims restarts: false", ending)
        .with(
            Abilities.IsolatedLogWrites.class,
            own.isolatedLogWrites() ? new Abilities.IsolatedLogWrites() : null)
        .with(Abilities.SnapshotLog.class, new Abilities.SnapshotLog(description.snapshotLog))
        .with(ClaimedInvariants.class, own.invariants())
        .with(Abilities.LostDisks.class, own.lostDisks())
        .with(Abilities.ClockDrift.class, own.clockDrift().orElse(null))
        .with(
            Abilities.SyncsFolders.class, own.syncsFolders() ? new Abilities.SyncsFolders() : null)
        .with(
            Abilities.PartialPartitions.class,
            own.partialPartitions() ? new Abilities.PartialPartitions() : null);
  }

  private Claims claims(@Nullable SystemDefinition builtIn) {
    Description.Claims own = description.claims;
    String usual =
        builtIn == null ? Consistency.STRICT_SERIALIZABLE.word() : builtIn.claims().transactions();
    String model = usual.isEmpty() ? "" : own.transactions().orElse(usual);
    return new Claims(
        own.recovery().toMillis(),
        own.failover().toMillis(),
        own.keepsData(),
        model,
        true,
        own.powerLoss());
  }
}
