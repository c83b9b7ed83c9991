package dev.assay.plugin.description;

import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;

/** The nodes of a built-in system that a description names, which get only their own settings. */
final class StockServer implements Launcher, StatusProbe {
  /** The usual port of each system that a description may name. */
  static final Map<String, Integer> PORTS =
      Map.of("etcd", 2379, "nats", 4222, "redis", 6379, "reference", 2181, "zookeeper", 2181);

  private final Description description;
  private final Launcher described;
  private final Map<String, String> settings = new TreeMap<>();
  private final ServerDefinition stock;

  /** Of the {@code given} settings, those are the nodes' that begin with the system's name. */
  StockServer(
      Description description,
      Launcher described,
      Map<String, String> given,
      Function<String, SystemProvider> builtIns) {
    String system = description.system.orElseThrow();
    this.description = description;
    this.described = described;
    Map<String, String> global = description.placeholders.global(given);
    description.set.forEach((key, value) -> settings.put(key, value.fill(global)));
    given.forEach((key, value) -> {
      if (description.isOfSystem(key)) {
        settings.put(key.substring(system.length() + 1), value);
      }
    });
    try {
      this.stock = builtIns.apply(system).define(settings).server();
    } catch (IllegalArgumentException wrong) {
      throw description.top.get("system").wrong(String.valueOf(wrong.getMessage()));
    }
  }

  /** With the description's claims, and the system's own failover unless it states another. */
  ServerDefinition definition(Claims own) {
    boolean stated = description.top.get("claims").get("failover").present();
    Claims claims =
        new Claims(
            own.recoveryMillis(),
            (stated ? own : stock.claims()).failoverMillis(),
            own.keepsData(),
            own.transactions(),
            true,
            own.powerLoss());
    return new ServerDefinition(description.name, this, this, claims, Map.of(), stock.excluded())
        .with(Abilities.Heartbeats.class, stock.ability(Abilities.Heartbeats.class).orElse(null));
  }

  @Override
  public NodePorts ports() {
    NodePorts usual = stock.launcher().ports();
    return new NodePorts(usual.peers(), OptionalInt.of(description.port), usual.reach());
  }

  @Override
  public Command command(NodePlan plan) {
    Command usual = stock.launcher().command(plan.withSettings(settings));
    Map<String, String> values = description.placeholders.of(plan, false);
    Map<String, String> environment = new TreeMap<>(usual.environment());
    description.environment.forEach((name, value) ->
        environment.put(
            name, plan.settings().getOrDefault(Description.VARIABLE + name, value.fill(values))));
    return new Command(usual.words(), environment);
  }

  @Override
  public String missing(Map<String, String> given) {
    String lack = stock.launcher().missing(settings);
    return lack.isEmpty() ? described.missing(given) : lack;
  }

  /** That of the library, if the description has a command for it. */
  @Override
  public String version(Map<String, String> given) {
    String own = described.version(given);
    String server =
        (description.system.orElseThrow() + " " + stock.launcher().version(settings)).strip();
    return (own + " on " + server).strip();
  }

  @Override
  public List<Path> programs() {
    return stock.launcher().programs();
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    return stock.probe().status(plan.withSettings(settings));
  }

  @Override
  public List<String> statusFiles() {
    return stock.probe().statusFiles();
  }

  @Override
  public boolean reportsLeader() {
    return stock.probe().reportsLeader();
  }

  @Override
  public boolean answersAlone() {
    return stock.probe().answersAlone();
  }
}
