package dev.assay.ring.router;

import dev.assay.ring.admin.RingAdministration;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.runtime.ServerConfig;
import dev.assay.server.runtime.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Ensembles of one server each in this process, a ring of them, and routers. */
public final class RunningRing implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private final Path folder;
  private final List<String> settings;
  private final List<ServerProcess> servers = new ArrayList<>();
  private final List<Ensemble> ensembles = new ArrayList<>();
  private final List<Router> routers = new ArrayList<>();

  public RunningRing(Path folder, String... names) throws IOException {
    this(folder, List.of(), names);
  }

  /** With more lines in the configuration of each server. */
  public RunningRing(Path folder, List<String> settings, String... names) throws IOException {
    this.folder = folder;
    this.settings = settings;
    for (String name : names) {
      ensembles.add(ensemble(name));
    }
    RingAdministration.create(new View(1, 64, ensembles));
  }

  /** Starts one more, which no ring knows yet. */
  public Ensemble ensemble(String name, String... more) throws IOException {
    Path file = folder.resolve(name + ".cfg");
    Files.writeString(
        file, "dataDir=%s%nclientPort=0%ntickTime=300%n".formatted(folder.resolve(name)));
    Files.write(file, settings, StandardOpenOption.APPEND);
    Files.write(file, List.of(more), StandardOpenOption.APPEND);
    ServerProcess server = ServerProcess.start(ServerConfig.load(file));
    servers.add(server);
    if (server.awaitServing(DEADLINE).isEmpty()) {
      throw new IOException(name + " does not serve");
    }
    return new Ensemble(name, 1, List.of("127.0.0.1:" + server.clientPort()));
  }

  /** Stops the ensemble that was started last. */
  public void stopLast() {
    servers.removeLast().close();
  }

  public List<String> firstServers() {
    return ensembles.getFirst().servers();
  }

  public View view() {
    return RingAdministration.view(firstServers());
  }

  public Ensemble named(String name) {
    return view().ensemble(name).orElseThrow();
  }

  /** Starts a router; ends with the ring. */
  public Router router() throws IOException {
    return router(0);
  }

  public Router router(int port) throws IOException {
    return router(new RouterSettings("127.0.0.1", port, firstServers(), 100));
  }

  Router router(RouterSettings own) throws IOException {
    Router router = Router.start(own);
    routers.add(router);
    return router;
  }

  /** Some keys that an ensemble owns. */
  List<String> keys(String ensemble, int count) {
    View view = view();
    return IntStream.range(0, 100_000)
        .mapToObj(index -> "/key-" + index)
        .filter(path -> view.owner(path).name().equals(ensemble))
        .limit(count)
        .toList();
  }

  String key(String ensemble) {
    return keys(ensemble, 1).getFirst();
  }

  @Override
  public void close() {
    routers.forEach(Router::close);
    servers.forEach(ServerProcess::close);
  }
}
