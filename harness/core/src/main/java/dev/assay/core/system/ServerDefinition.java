package dev.assay.core.system;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.LossLimit;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Violation;
import dev.assay.history.fault.FaultKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How the nodes of one group are started and observed.
 *
 * @param abilities the optional parts by type: those in {@link Abilities}, {@link Membership} and
 *     {@link ClaimedInvariants}
 * @param excluded the actions that do not work on this server whatever its abilities, with reasons
 */
public record ServerDefinition(
    String name,
    Launcher launcher,
    StatusProbe probe,
    Claims claims,
    Map<Class<?>, Object> abilities,
    Map<ActionKind, String> excluded) {
  public ServerDefinition {
    abilities = Map.copyOf(abilities);
    excluded = Map.copyOf(excluded);
  }

  public ServerDefinition(String name, Launcher launcher, StatusProbe probe, Claims claims) {
    this(name, launcher, probe, claims, Map.of(), Map.of());
  }

  /** Adds an ability, unless it is null. */
  public <T> ServerDefinition with(Class<T> type, @Nullable T ability) {
    Map<Class<?>, Object> all = new HashMap<>(abilities);
    if (ability != null) {
      all.put(type, ability);
    }
    return new ServerDefinition(name, launcher, probe, claims, all, excluded);
  }

  public LeaseClaims lease() {
    return ability(LeaseClaims.class).orElse(LeaseClaims.NONE);
  }

  public ServerDefinition without(String reason, ActionKind... actions) {
    Map<ActionKind, String> all = new TreeMap<>(excluded);
    List.of(actions).forEach(action -> all.put(action, reason));
    return new ServerDefinition(name, launcher, probe, claims, abilities, all);
  }

  public ServerDefinition withoutClocks(String reason) {
    return without(reason, ActionKind.on(FaultKind.Track.CLOCK).toArray(ActionKind[]::new));
  }

  public <T> Optional<T> ability(Class<T> type) {
    return Optional.ofNullable(type.cast(abilities.get(type)));
  }

  public ServerDefinition withActions(List<MaintenanceAction> actions) {
    return with(Abilities.Actions.class, actions.isEmpty() ? null : new Abilities.Actions(actions));
  }

  public List<MaintenanceAction> actions() {
    return ability(Abilities.Actions.class).map(Abilities.Actions::all).orElse(List.of());
  }

  /** The nodes that are declared not to vote. A cluster need not have them all. */
  public List<String> nonVoters() {
    return ability(Abilities.NonVoters.class).map(Abilities.NonVoters::nodes).orElse(List.of());
  }

  /** Any server can be upgraded if the user names its older version. */
  public Abilities.Upgrade upgrade() {
    return ability(Abilities.Upgrade.class).orElse(new Abilities.Upgrade(Map.of(), ""));
  }

  public Optional<Image> image(Map<String, String> settings) {
    return ability(Abilities.Containers.class).flatMap(containers -> containers.image(settings));
  }

  /** What a node runs on virtual time, if it has no program on this machine. */
  public Optional<Container> container(NodePlan plan) {
    return ability(Abilities.Deployment.class)
        .map(it -> it.nodes().get(plan.number() - 1))
        .or(() -> neededImage(plan.settings()).map(it -> Container.of(plan.name(), it)));
  }

  /** The image without which nodes with these settings cannot start. */
  public Optional<String> neededImage(Map<String, String> settings) {
    return ability(Abilities.Containers.class)
        .filter(it -> it.needsImage(settings))
        .flatMap(it -> it.image(settings))
        .map(Image::name);
  }

  /** See {@link Abilities.Deployment#hasSetUp}. */
  public boolean hasSetUp() {
    return ability(Abilities.Deployment.class).filter(Abilities.Deployment::hasSetUp).isPresent();
  }

  public String knownCause(Violation violation) {
    return ability(Abilities.KnownIssues.class)
        .map(known -> known.knownCause(violation))
        .orElse("");
  }

  /** The faults that take synced data from a node, and that it claims to survive. */
  public Set<ActionKind> lostDisks() {
    return ability(Abilities.LostDisks.class).map(Abilities.LostDisks::faults).orElse(Set.of());
  }

  /** Present if it claims to survive any loss of data on only a minority. */
  public Optional<LossLimit> lossLimit() {
    boolean power = claims.powerLoss() == Claims.PowerLoss.MINORITY;
    String position = ability(ClaimedInvariants.class).orElse(ClaimedInvariants.NONE).catchesUp();
    return Optional.of(new LossLimit(power, position)).filter(_ -> power || !lostDisks().isEmpty());
  }

  /** The actions that no cluster can apply to this server, with the reasons. */
  public Map<ActionKind, String> unsupportedActions() {
    Map<ActionKind, String> all = new TreeMap<>();
    if (ability(Abilities.CheckedFiles.class).isEmpty()) {
      String why = "Assay does not know which files " + name + " checks for corruption";
      all.putAll(Map.of(ActionKind.BIT_FLIP, why, ActionKind.TRUNCATE, why));
    }
    if (upgrade().olderVersion().isEmpty()) {
      String advice = "select an older one with --set older.KEY=VALUE";
      all.put(ActionKind.UPGRADE, "only one version of " + name + " is available; " + advice);
    }
    if (ability(Membership.class).isEmpty()) {
      String why = "Assay does not know how to remove and add a member of " + name;
      all.put(ActionKind.MEMBERSHIP, why);
    }
    if (ability(Abilities.ClockDrift.class).isEmpty()) {
      all.put(ActionKind.CLOCK_RATE, name + " has no claim on clock drift (claims.clock-drift)");
    }
    for (ActionKind loss : List.of(ActionKind.DISK_WIPE, ActionKind.DISK_ROLLBACK)) {
      if (!lostDisks().contains(loss)) {
        all.put(loss, "%s does not claim to survive a loss of synced data".formatted(name));
      }
    }
    all.putAll(excluded);
    return all;
  }
}
