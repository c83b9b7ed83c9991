package dev.assay.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.SyncDockerCmd;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.Network;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.fault.ActionKind;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/** A client of the container engine that reports every failure as an {@link IOException}. */
public final class ContainerEngine implements AutoCloseable {
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);

  /** The likely reason why an engine lacks a feature. */
  private static final String HINT = " (it probably runs without its own cgroups)";

  private final DockerClient client;

  private ContainerEngine(DockerClient client) {
    this.client = client;
  }

  /**
   * Connects to the engine that {@code DOCKER_HOST} or Docker's current context names, or else to
   * the first local one that responds. If none does, throws {@code EnvironmentException} with
   * advice.
   */
  public static ContainerEngine open() throws IOException {
    Set<URI> silent = new LinkedHashSet<>();
    IOException last = new IOException("no engine was found");
    Iterator<TransportConfig> places = EngineSearch.places().iterator();
    while (places.hasNext()) {
      TransportConfig place = places.next();
      if (!silent.add(place.getDockerHost())) {
        continue;
      }
      ContainerEngine engine = at(place);
      try {
        engine.ask(client -> client.pingCmd().exec());
        return engine;
      } catch (IOException e) {
        engine.close();
        last = e;
      }
    }
    throw new EnvironmentException(
        "no container engine responds at "
            + silent.stream().map(URI::toString).collect(Collectors.joining(" or "))
            + ": install Docker (package docker.io), start its daemon (dockerd), and check that"
            + " docker info works for this user",
        last);
  }

  private static ContainerEngine at(TransportConfig place) {
    return new ContainerEngine(
        DockerClientImpl.getInstance(
            DefaultDockerClientConfig.createDefaultConfigBuilder()
                .withDockerHost(place.getDockerHost().toString())
                .build(),
            new ZerodepDockerHttpClient.Builder()
                .dockerHost(place.getDockerHost())
                .sslConfig(place.getSslConfig())
                .connectionTimeout(CONNECT_LIMIT)
                .build()));
  }

  /** The action kinds that the engine does not support, with the reasons. */
  Map<ActionKind, String> ruledOut() throws IOException {
    Info info = ask(client -> client.infoCmd().exec());
    Map<ActionKind, String> ruledOut = new TreeMap<>();
    if (Boolean.FALSE.equals(info.getCpuCfsQuota())) {
      ruledOut.put(ActionKind.CPU, "the container engine cannot limit CPU time" + HINT);
    }
    if (Boolean.FALSE.equals(info.getMemoryLimit())) {
      ruledOut.put(ActionKind.MEMORY, "the container engine cannot limit memory" + HINT);
    }
    if ("none".equals(info.getCGroupDriver())) {
      ruledOut.put(ActionKind.PAUSE, "the container engine cannot freeze containers" + HINT);
    }
    return ruledOut;
  }

  /** Sends a request and blocks for the response. */
  <T> T ask(Function<DockerClient, T> request) throws IOException {
    try {
      return request.apply(client);
    } catch (RuntimeException e) {
      // The library's exceptions have no narrower common supertype.
      throw new IOException("the container engine: " + e.getMessage(), e);
    }
  }

  /** Executes a command and discards the response. */
  void run(Function<DockerClient, SyncDockerCmd<?>> command) throws IOException {
    var _ = ask(docker -> command.apply(docker).exec());
  }

  public String imageId(String name) throws IOException {
    try {
      return Objects.requireNonNull(ask(docker -> docker.inspectImageCmd(name).exec()).getId());
    } catch (IOException e) {
      throw e.getCause() instanceof NotFoundException
          ? new IOException("the container engine does not have it: pull or build it first")
          : e;
    }
  }

  /** What {@code docker save} writes. */
  public InputStream save(String image) throws IOException {
    return ask(docker -> docker.saveImageCmd(image).exec());
  }

  InspectContainerResponse inspect(String container) throws IOException {
    return ask(docker -> docker.inspectContainerCmd(container).exec());
  }

  boolean runs(String container) throws IOException {
    return Boolean.TRUE.equals(inspect(container).getState().getRunning());
  }

  Network network(String id) throws IOException {
    return ask(docker -> docker.inspectNetworkCmd().withNetworkId(id).exec());
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (IOException _) {
      // The connections close when the process exits.
    }
  }

  /**
   * Finds the container engine through Testcontainers, so that the setup of a user's other tests
   * works here too. Testcontainers is used for nothing else: it pulls no image and starts no
   * container.
   */
  static final class EngineSearch {
    private static final URI USUAL = URI.create("unix:///var/run/docker.sock");

    /** The class name prefix of the strategy for Windows named pipes. */
    private static final String PIPES = "Npipe";

    private EngineSearch() {}

    /**
     * The endpoints to try, in order and resolved lazily; only the one that {@code DOCKER_HOST} or
     * Docker's current context names, if any. Windows pipes are skipped: they need a native
     * library.
     */
    static Stream<TransportConfig> places() {
      DefaultDockerClientConfig config =
          DefaultDockerClientConfig.createDefaultConfigBuilder().build();
      if (!config.getDockerHost().equals(USUAL)) {
        return Stream.of(
            TransportConfig.builder()
                .dockerHost(config.getDockerHost())
                .sslConfig(config.getSSLConfig())
                .build());
      }
      ClassLoader classes = EngineSearch.class.getClassLoader();
      return ServiceLoader.load(DockerClientProviderStrategy.class, classes).stream()
          .filter(way -> !way.type().getSimpleName().startsWith(PIPES))
          .flatMap(EngineSearch::place);
    }

    private static Stream<TransportConfig> place(
        ServiceLoader.Provider<DockerClientProviderStrategy> way) {
      try {
        return Stream.of(way.get().getTransportConfig());
      } catch (RuntimeException | LinkageError _) {
        // This strategy is not available on this machine.
        return Stream.empty();
      }
    }
  }
}
