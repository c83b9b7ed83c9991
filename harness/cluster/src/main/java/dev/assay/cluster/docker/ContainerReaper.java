package dev.assay.cluster.docker;

import com.github.dockerjava.api.model.Container;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Removes the containers and networks of dead harnesses. Those of live runs stay. */
public final class ContainerReaper {
  /** The label that holds the run's mark. */
  private static final String RUN = "dev.assay.run";

  /** The label that identifies the harness: pid namespace, pid, start in ticks since boot. */
  private static final String OWNER = "dev.assay.owner";

  private static final Path NAMESPACE = Path.of("/proc/self/ns/pid");
  private static final List<String> RUNS = List.of(RUN);
  private static final int FIELDS = 3;
  private static final Duration OTHERS_TIME = Duration.ofSeconds(20);

  private ContainerReaper() {}

  /** The labels on all of a run's resources, by which the reaper finds them and their owner. */
  static Map<String, String> labels(String mark) throws IOException {
    long pid = ProcessHandle.current().pid();
    return Map.of(RUN, mark, OWNER, namespace() + " " + pid + " " + ProcessTable.ownStartTicks());
  }

  /** This pid namespace. Whether an owner in another one is dead cannot be determined. */
  private static String namespace() throws IOException {
    return Files.readSymbolicLink(NAMESPACE).toString();
  }

  /** A container, a network, a volume or an image of some run. */
  private record Item(String id, String name, @Nullable Map<String, String> labels) {
    String owner() {
      return label(OWNER);
    }

    String label(String key) {
      return labels == null ? "" : labels.getOrDefault(key, "");
    }
  }

  private interface Selection {
    boolean includes(Item item) throws IOException;
  }

  private interface Listing {
    List<Item> of(ContainerEngine engine) throws IOException;
  }

  private interface Remover {
    void remove(ContainerEngine engine, String id) throws IOException;
  }

  /** Whether the harness that created the item is certainly dead. */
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
   * Removes the leftovers of dead runs from the engine, and returns a message for each. A missing
   * engine is an error only if {@code needed}.
   */
  public static List<String> clean(boolean needed) throws IOException {
    List<String> done = new ArrayList<>();
    try (ContainerEngine engine = ContainerEngine.open()) {
      sweep(engine, ContainerReaper::ownerIsDead, done);
    } catch (EnvironmentException e) {
      if (needed) {
        throw e;
      }
    }
    return done;
  }

  /** Removes everything that has the labels of this run. */
  static void removeRun(ContainerEngine engine, String mark) throws IOException {
    sweep(engine, item -> item.label(RUN).equals(mark), new ArrayList<>());
  }

  private static void sweep(ContainerEngine engine, Selection which, List<String> done)
      throws IOException {
    sweep(engine, which, "container", ContainerReaper::containers, ContainerReaper::remove, done);
    sweep(
        engine,
        which,
        "network",
        ContainerReaper::networks,
        ContainerReaper::releaseAndRemove,
        done);
    sweep(engine, which, "volume", ContainerReaper::volumes, ContainerReaper::removeVolume, done);
    sweep(engine, which, "image", ContainerReaper::images, ContainerReaper::removeImage, done);
  }

  private static void sweep(
      ContainerEngine engine,
      Selection which,
      String kind,
      Listing all,
      Remover remover,
      List<String> done)
      throws IOException {
    for (Item item : all.of(engine)) {
      if (which.includes(item)) {
        beside(
            () -> remover.remove(engine, item.id()),
            () -> all.of(engine).stream().noneMatch(each -> each.id().equals(item.id())),
            OTHERS_TIME);
        done.add("removed " + kind + " " + item.name() + " left by a dead run");
      }
    }
  }

  interface Removal {
    void run() throws IOException;
  }

  /**
   * Removes a resource that another run may be removing concurrently. The engine refuses the second
   * request, which is a failure only if the resource remains.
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

  /** The names of the containers and networks that a local harness currently owns. */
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

  /** The images built for a Compose project. One that a user derived has only their labels. */
  private static List<Item> images(ContainerEngine engine) throws IOException {
    return engine.ask(client -> client.listImagesCmd().withLabelFilter(RUN).exec()).stream()
        .flatMap(each ->
            Stream.ofNullable(each.getRepoTags())
                .flatMap(Stream::of)
                .map(tag -> new Item(tag, tag, each.getLabels())))
        .filter(item -> item.name().contains("assay-" + item.label(RUN)))
        .toList();
  }

  private static void removeImage(ContainerEngine engine, String tag) throws IOException {
    engine.run(client -> client.removeImageCmd(tag).withForce(true));
  }

  private static void removeVolume(ContainerEngine engine, String name) throws IOException {
    engine.run(client -> client.removeVolumeCmd(name));
  }

  /** Removes a container in any state, with its anonymous volumes. */
  static void remove(ContainerEngine engine, String container) throws IOException {
    engine.run(
        client -> client.removeContainerCmd(container).withForce(true).withRemoveVolumes(true));
  }

  static void removeNetwork(ContainerEngine engine, String network) throws IOException {
    engine.run(client -> client.removeNetworkCmd(network));
  }

  /** Disconnects borrowed containers, which must stay, and removes the network. */
  private static void releaseAndRemove(ContainerEngine engine, String network) throws IOException {
    for (String container : engine.network(network).getContainers().keySet()) {
      disconnect(engine, container, network);
    }
    removeNetwork(engine, network);
  }

  static void disconnect(ContainerEngine engine, String container, String network)
      throws IOException {
    // The engine knows a stopped container's networks only by name.
    String name = engine.network(network).getName();
    engine.run(
        client -> client.disconnectFromNetworkCmd().withContainerId(container).withNetworkId(name));
  }
}
