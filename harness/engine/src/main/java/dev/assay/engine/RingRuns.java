package dev.assay.engine;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.nemesis.RingCluster;
import dev.assay.ring.admin.TestedRing;
import dev.assay.simulator.SimCluster;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adapts a simulated or real run to a ring of ensembles. */
public final class RingRuns {
  /** The setting for the number of ensembles; without it there is no ring. */
  public static final String ENSEMBLES = "ring.ensembles";

  public static final int MOST_ENSEMBLES = 16;
  private static final int LIMIT_MILLIS = 30_000;
  private static final int MOST_BYTES = 4_096;

  /** The workloads that check something a ring does not guarantee, each with the reason. */
  private static final Map<String, String> UNSERVED =
      Map.of(
          "replicas",
          "it compares nodes by log position, and each ensemble of a ring has its own log");

  private RingRuns() {}

  /** The number of ensembles, or 0 for no ring; throws {@link IllegalArgumentException} if bad. */
  public static int ensembles(Map<String, String> settings) {
    String text = settings.get(ENSEMBLES);
    if (text != null && (!text.matches("[1-9]\\d?") || Integer.parseInt(text) > MOST_ENSEMBLES)) {
      throw new IllegalArgumentException(
          "a ring must have 1 to " + MOST_ENSEMBLES + " ensembles, not " + text);
    }
    return text == null ? 0 : Integer.parseInt(text);
  }

  /** Adjusts a backend's usual capabilities to the ring settings. */
  public static Capabilities capabilities(Capabilities usual, Map<String, String> settings) {
    int ensembles = ensembles(settings);
    Capabilities all =
        usual.and(
            Capabilities.of(
                Set.of(ActionKind.RING_CHANGE),
                ensembles > 1 ? "" : "it needs --ensembles 2 or more"));
    return ensembles == 0
        ? all
        : all.without(Map.of(ActionKind.UPGRADE, "the older server does not support --ensembles"));
  }

  /** The actions that the simulator supports with these settings. */
  public static Set<ActionKind> simulated(Map<String, String> settings) {
    return capabilities(Capabilities.of(SimCluster.ACTIONS, ""), settings).actions();
  }

  /** The workloads that cannot be checked with these settings, each with the reason. */
  public static Map<String, String> unserved(Map<String, String> settings) {
    return ensembles(settings) == 0 ? Map.of() : UNSERVED;
  }

  /** Why a workload cannot run with these settings; empty if it can. */
  public static String refusal(String workload, Map<String, String> settings) {
    String why = unserved(settings).get(workload);
    return why == null ? "" : "a ring does not support the workload " + workload + ": " + why;
  }

  /** A run's workload on a tree; on a ring, its znodes change owner when the ring changes. */
  public static BuiltInWorkload workload(RunSpec spec) {
    BuiltInWorkload workload = Workloads.named(spec.workload());
    int ensembles = ensembles(spec.settings());
    return ensembles == 0
        ? workload
        : workload.onRing(new TestedRing(ensembles, spec.nodes()).movingKey());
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

  /** Wraps the cluster to support ring changes, if the run has a ring. */
  public static Cluster around(RealCluster cluster, Driver driver, Map<String, String> settings) {
    RingCluster.Mover mover =
        (node, version, done) ->
            Thread.startVirtualThread(() -> done.accept(ask(cluster.address(node), version)));
    int ensembles = ensembles(settings);
    return ensembles == 0 ? cluster : new RingCluster(cluster, driver, ensembles, mover);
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
