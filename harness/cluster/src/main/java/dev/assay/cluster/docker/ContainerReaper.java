package dev.assay.cluster.docker;

import com.github.dockerjava.api.model.Container;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Removes containers and networks whose harness is dead. Those of a run that lives stay. */
public final class ContainerReaper {
  /** What everything of a run carries: the run's mark. */
  private static final String RUN = "dev.assay.run";

  /** The harness: its process namespace, its pid, its start in clock ticks since boot. */
  private static final String OWNER = "dev.assay.owner";

  private static final Path NAMESPACE = Path.of("/proc/self/ns/pid");
  private static final List<String> RUNS = List.of(RUN);
  private static final int FIELDS = 3;
  private static final Duration OTHERS_TIME = Duration.ofSeconds(20);

  private ContainerReaper() {}

  /** What everything of a run carries, so that it can be found and judged. */
  static Map<String, String> labels(String mark) throws IOException {
    long pid = ProcessHandle.current().pid();
    return Map.of(RUN, mark, OWNER, namespace() + " " + pid + " " + ProcessTable.ownStartTicks());
  }

  /** A pid means nothing in another namespace: whether its owner is dead cannot be known there. */
  private static String namespace() throws IOException {
    return Files.readSymbolicLink(NAMESPACE).toString();
  }

  /** A container, a network or a volume of some run. */
  private record Item(String id, String name, @Nullable Map<String, String> labels) {
    String owner() {
      return labels == null ? "" : labels.getOrDefault(OWNER, "");
    }
  }

  private interface Listing {
    List<Item> of(ContainerEngine engine) throws IOException;
  }

  private interface Remover {
    void remove(ContainerEngine engine, String id) throws IOException;
  }

  /** Whether the harness that made something is surely gone. */
  private static boolean ownerIsDead(Item item) throws IOException {
    String[] fields = item.owner().split(" ", -1);
    if (fields.length != FIELDS || !fields[0].equals(namespace())) {
      return false;
    }
    try {
      return !ProcessTable.lives(Long.parseLong(fields[1]), Long.parseLong(fields[2]));
    } catch (NumberFormatException _) {
      return false;
    }
  }

  /**
   * Removes what dead runs have left of this machine's engine.
   *
   * @param needed whether it is an error that there is no engine
   * @return a sentence for each thing that it did
   */
  public static List<String> clean(boolean needed) throws IOException {
    List<String> done = new ArrayList<>();
    try (ContainerEngine engine = ContainerEngine.open()) {
      sweep(engine, "container", ContainerReaper::containers, ContainerReaper::remove, done);
      sweep(engine, "network", ContainerReaper::networks, ContainerReaper::releaseAndRemove, done);
      sweep(engine, "volume", ContainerReaper::volumes, ContainerReaper::removeVolume, done);
    } catch (EnvironmentException e) {
      if (needed) {
        throw e;
      }
    }
    return done;
  }

  private static void sweep(
      ContainerEngine engine, String kind, Listing all, Remover remover, List<String> done)
      throws IOException {
    for (Item item : all.of(engine)) {
      if (ownerIsDead(item)) {
        beside(
            () -> remover.remove(engine, item.id()),
            () -> all.of(engine).stream().noneMatch(each -> each.id().equals(item.id())),
            OTHERS_TIME);
        done.add("removed " + kind + " " + item.name() + " of a dead run");
      }
    }
  }

  interface Removal {
    void run() throws IOException;
  }

  /**
   * Removes a thing that another run may be removing at the same time. The engine refuses the
   * second one, which is a failure only if the thing stays.
   */
  static void beside(Removal removal, Deadline.Condition gone, Duration patience)
      throws IOException {
    try {
      removal.run();
    } catch (IOException refused) {
      try {
        if (!Deadline.in(patience).poll(gone)) {
          removal.run();
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw refused;
      }
    }
  }

  /** The names of all containers and networks that a harness on this machine has now. */
  public static List<String> ownedBy(ContainerEngine engine, long pid) throws IOException {
    String owner = namespace() + " " + pid + " ";
    return Stream.concat(containers(engine).stream(), networks(engine).stream())
        .filter(item -> item.owner().startsWith(owner))
        .map(Item::name)
        .toList();
  }

  private static List<Item> containers(ContainerEngine engine) throws IOException {
    List<Container> all =
        engine.ask(
            client -> client.listContainersCmd().withShowAll(true).withLabelFilter(RUNS).exec());
    return all.stream().map(each -> new Item(each.getId(), names(each), each.getLabels())).toList();
  }

  private static String names(Container container) {
    return container.getNames() == null ? "" : String.join(" ", container.getNames());
  }

  private static List<Item> networks(ContainerEngine engine) throws IOException {
    return engine.ask(client -> client.listNetworksCmd().withFilter("label", RUNS).exec()).stream()
        .map(each -> new Item(each.getId(), each.getName(), each.getLabels()))
        .toList();
  }

  /** Only Compose projects have volumes. */
  private static List<Item> volumes(ContainerEngine engine) throws IOException {
    var answer = engine.ask(client -> client.listVolumesCmd().withFilter("label", RUNS).exec());
    return Stream.ofNullable(answer.getVolumes())
        .flatMap(List::stream)
        .map(each -> new Item(each.getName(), each.getName(), each.getLabels()))
        .toList();
  }

  private static void removeVolume(ContainerEngine engine, String name) throws IOException {
    engine.run(client -> client.removeVolumeCmd(name));
  }

  /** With its anonymous volumes, whatever state it is in. */
  static void remove(ContainerEngine engine, String container) throws IOException {
    engine.run(
        client -> client.removeContainerCmd(container).withForce(true).withRemoveVolumes(true));
  }

  static void removeNetwork(ContainerEngine engine, String network) throws IOException {
    engine.run(client -> client.removeNetworkCmd(network));
  }

  /** Containers that a run had borrowed are not its to remove. */
  private static void releaseAndRemove(ContainerEngine engine, String network) throws IOException {
    for (String container : engine.network(network).getContainers().keySet()) {
      disconnect(engine, container, network);
    }
    removeNetwork(engine, network);
  }

  static void disconnect(ContainerEngine engine, String container, String network)
      throws IOException {
    // Of a stopped container the engine knows the networks by name only.
    String name = engine.network(network).getName();
    engine.run(
        client -> client.disconnectFromNetworkCmd().withContainerId(container).withNetworkId(name));
  }
}
