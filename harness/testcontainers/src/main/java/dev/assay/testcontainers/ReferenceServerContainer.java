package dev.assay.testcontainers;

import com.github.dockerjava.api.model.ExposedPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * The reference server, for tests that need a ZooKeeper. Its image is built from this jar and this
 * machine's Java, once; nothing is pulled.
 */
public final class ReferenceServerContainer extends GenericContainer<ReferenceServerContainer> {
  public static final int CLIENT_PORT = 2181;
  private static final int ADMIN_PORT = 8080;
  private static final ServerImage IMAGE = new ServerImage();

  private final Map<String, String> settings = new TreeMap<>();

  /** A standalone server. */
  public ReferenceServerContainer() {
    super(IMAGE);
    addExposedPorts(CLIENT_PORT, ADMIN_PORT);
    setWaitStrategy(Wait.forHttp("/ready").forPort(ADMIN_PORT));
    settings.put("dataDir", "/data");
    settings.put("clientPortAddress", "0.0.0.0");
    settings.put("admin.serverAddress", "0.0.0.0");
    settings.put("admin.serverPort", Integer.toString(ADMIN_PORT));
  }

  /**
   * An ensemble with the aliases {@code server1}, {@code server2}, ... and these {@code zoo.cfg}
   * settings. A server is ready only with a quorum, so start them with {@code
   * Startables.deepStart}.
   */
  public static List<ReferenceServerContainer> ensemble(
      int size, Network network, Map<String, String> settings) {
    List<ReferenceServerContainer> servers = new ArrayList<>();
    for (int id = 1; id <= size; id++) {
      ReferenceServerContainer server =
          new ReferenceServerContainer()
              .withNetwork(network)
              .withNetworkAliases("server" + id)
              // Keeps lookups of a stopped server's name away from external DNS.
              .withCreateContainerCmdModifier(
                  command -> Objects.requireNonNull(command.getHostConfig()).withDns("127.0.0.1"));
      server.settings.put("myid", Integer.toString(id));
      server.settings.put("quorumListenOnAllIPs", "true");
      for (int peer = 1; peer <= size; peer++) {
        server.settings.put("server." + peer, "server" + peer + ":2888:3888");
      }
      server.settings.putAll(settings);
      servers.add(server);
    }
    return List.copyOf(servers);
  }

  /** Sets a key of {@code zoo.cfg}. */
  public ReferenceServerContainer withSetting(String key, String value) {
    settings.put(key, value);
    return this;
  }

  /** The current {@code host:port} for clients; the port changes with each start. */
  public String getConnectString() {
    var bound =
        getCurrentContainerInfo()
            .getNetworkSettings()
            .getPorts()
            .getBindings()
            .get(ExposedPort.tcp(CLIENT_PORT));
    if (bound == null) {
      throw new IllegalStateException("the container is not running");
    }
    return getHost() + ":" + bound[0].getHostPortSpec();
  }

  @Override
  protected void configure() {
    List<String> words = new ArrayList<>(ServerImage.COMMAND);
    settings.forEach((key, value) -> words.addAll(List.of("--set", key + "=" + value)));
    setCommandParts(words.toArray(String[]::new));
  }
}
