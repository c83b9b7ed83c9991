package dev.assay.testbed;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.engine.Sharding;
import dev.assay.nemesis.RingCluster;
import dev.assay.ring.admin.TestedRing;
import dev.assay.simulator.SimCluster;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adapts a simulated or real run to a ring of ensembles. */
public record RingRuns(int count) implements Sharding {
  /** The setting for the number of ensembles; without it there is no ring. */
  public static final String ENSEMBLES = "ring.ensembles";

  public static final int MOST_ENSEMBLES = 16;
  private static final int LIMIT_MILLIS = 30_000;
  private static final int MOST_BYTES = 4_096;

  /** The workloads that check something a ring does not guarantee, each with the reason. */
  private static final Map<String, String> UNSERVED =
      Map.of(
          "replicas",
          "it compares nodes by log position, and each ensemble of a ring has its own log",
          "watch-persistent",
          "a ring does not report the changes that a watch misses while its znodes move");

  /** Empty if the settings ask for no ring. */
  public static Optional<RingRuns> of(Map<String, String> settings) {
    return Optional.of(ensembles(settings)).filter(count -> count > 0).map(RingRuns::new);
  }

  /** The number of ensembles, or 0 for no ring; throws {@link IllegalArgumentException} if bad. */
  public static int ensembles(Map<String, String> settings) {
    String text = settings.get(ENSEMBLES);
    if (text != null && (!text.matches("[1-9]\\d?") || Integer.parseInt(text) > MOST_ENSEMBLES)) {
      throw new IllegalArgumentException(
          "a ring must have 1 to " + MOST_ENSEMBLES + " ensembles, not " + text);
    }
    return text == null ? 0 : Integer.parseInt(text);
  }

  @Override
  public Capabilities capabilities(Capabilities usual) {
    return Sharding.withChanges(usual, count)
        .without(Map.of(ActionKind.UPGRADE, "the older server does not support --ensembles"));
  }

  /** The groups {@code mixed} and {@code all} include ring changes. */
  @Override
  public List<String> faultWords(List<String> named) {
    return count > 1 && (named.contains("mixed") || named.contains("all"))
        ? Stream.concat(named.stream(), Stream.of(ActionKind.RING_CHANGE.word()))
            .distinct()
            .toList()
        : named;
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    return UNSERVED;
  }

  /** The actions that the simulator supports with these settings. */
  public static Capabilities ofSimulator(Map<String, String> settings) {
    Capabilities usual = Capabilities.of(SimCluster.ACTIONS, "");
    return of(settings)
        .map(ring -> ring.capabilities(usual))
        .orElse(Sharding.withChanges(usual, 1));
  }

  /** The workloads that cannot be checked with these settings, each with the reason. */
  public static Map<String, String> unserved(Map<String, String> settings) {
    return ensembles(settings) == 0 ? Map.of() : UNSERVED;
  }

  @Override
  public BuiltInWorkload workload(RunSpec spec) {
    return Workloads.named(spec.workload()).onRing(new TestedRing(count, spec.nodes()).movingKey());
  }

  /** A copy of the settings with this number of ensembles; null changes nothing. */
  public static Map<String, String> with(
      Map<String, String> settings, @Nullable Integer ensembles) {
    Map<String, String> all = new TreeMap<>(settings);
    if (ensembles != null) {
      all.put(ENSEMBLES, ensembles.toString());
    }
    return all;
  }

  @Override
  public Cluster around(RealCluster cluster, Driver driver) {
    RingCluster.Mover mover =
        (node, version, done) ->
            Thread.startVirtualThread(() -> done.accept(ask(cluster.address(node), version)));
    return new RingCluster(cluster, driver, count, mover);
  }

  /** Asks a real node to change its ring, over the client link. */
  private static String ask(String address, long version) {
    String[] parts = address.split(":", -1);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), LIMIT_MILLIS);
      socket.setSoTimeout(LIMIT_MILLIS);
      socket.getOutputStream().write(("move " + version + "\n").getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readNBytes(MOST_BYTES), StandardCharsets.UTF_8)
          .strip();
    } catch (IOException failed) {
      return String.valueOf(failed.getMessage());
    }
  }
}
