package dev.assay.testbed;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.checker.KnownNames;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SecureSetting;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.Backend;
import dev.assay.engine.Sharding;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.system.SystemExtension;
import dev.assay.nemesis.FaultKinds;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.runtime.ServerConfig;
import dev.assay.simulator.SimCluster;
import dev.assay.testbed.bugs.BugHosting;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reference server's settings, rings and seeded bugs. */
public final class ReferenceExtension implements SystemExtension {
  static final String SYSTEM = "reference";

  /** A cluster size at which all fault kinds of the seeded bugs are possible. */
  private static final int MANY_NODES = 9;

  @Override
  public String system() {
    return SYSTEM;
  }

  @Override
  public SystemProvider extend(SystemProvider system) {
    return new Extended(SYSTEM, system);
  }

  private record Extended(String name, SystemProvider plain) implements SystemProvider {
    @Override
    public Map<String, String> usualSettings() {
      return plain.usualSettings();
    }

    @Override
    public Map<String, String> stockSettings() {
      return plain.stockSettings();
    }

    @Override
    public Map<String, String> settingsFor(List<String> faults) {
      return plain.settingsFor(faults);
    }

    @Override
    public SystemDefinition define(Map<String, String> settings) {
      Sharding ring = RingRuns.of(settings).orElse(null);
      SystemDefinition system = plain.define(settings);
      ServerDefinition server = system.server().with(Sharding.class, ring);
      return new SystemDefinition(
          server.with(KnownSettings.class, ReferenceExtension::requireKnown), system.clients());
    }
  }

  static void requireKnown(Map<String, String> settings) {
    Set<String> ofClusters =
        Set.of("firstPort", "heap", "image", SecureSetting.KEY, RingRuns.ENSEMBLES);
    Set<String> keys = new TreeSet<>(ServerConfig.keys());
    Set<String> bugs =
        Stream.of(SeededBug.values()).map(SeededBug::word).collect(Collectors.toSet());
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

  @Override
  public void requireUnused(Map<String, String> settings) {
    refuse(
        settings.containsKey(RingRuns.ENSEMBLES),
        "only the reference server can be sharded over ensembles: omit --ensembles");
  }

  @Override
  public void requireBug(String bug) {
    var _ = UsageException.unlessGiven(() -> SearchTargets.bug(bug));
  }

  @Override
  public RunSpec exposing(String bug, @Nullable Backend hosting, boolean customized, long seed) {
    SearchTarget target = UsageException.unlessGiven(() -> SearchTargets.bug(bug));
    Backend usual = target.real().faults().isEmpty() ? new SimulatorBackend() : Backends.PROCESS;
    return BugHosting.of(hosting == null ? usual : hosting).defaults(target, customized, seed);
  }

  /** Bugs that need an opt-in broadcast protocol or a ring do not count. */
  @Override
  public List<String> exposingFaults(String workload) {
    return SearchTargets.all().stream()
        .filter(target -> !target.isEquivalent() && target.enabling(Map.of()).isEmpty())
        .map(SearchTarget::scenario)
        .filter(scenario -> scenario.workload().equals(workload))
        .flatMap(scenario ->
            FaultKinds.expand(scenario.faults(), MANY_NODES, SimCluster.ACTIONS).stream())
        .toList();
  }
}
