package dev.assay.engine.backend;

import dev.assay.engine.Backend;
import dev.assay.engine.UsageException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The built-in backends, and those that the service loader finds. */
public final class Backends {
  public static final Backend PROCESS = new ProcessBackend();
  public static final Backend NAMESPACE = new NamespaceBackend(null);
  public static final Backend VIRTUAL = new VirtualBackend();
  public static final Backend DOCKER = new DockerBackend();
  public static final Backend COMPOSE = new ComposeBackend();
  public static final Backend HOSTS = new HostsBackend();
  public static final Backend ENDPOINTS = new EndpointBackend();

  private static final List<Backend> ALL =
      Stream.concat(
              Stream.of(
                  PROCESS,
                  NAMESPACE,
                  VIRTUAL,
                  DOCKER,
                  COMPOSE,
                  HOSTS,
                  ENDPOINTS,
                  new BorrowedBackend(null)),
              ServiceLoader.load(Backend.class, Backend.class.getClassLoader()).stream()
                  .map(ServiceLoader.Provider::get))
          .toList();

  private Backends() {}

  /** The names that {@code --cluster} takes. */
  public static List<String> selectable() {
    return ALL.stream().filter(each -> each.notSelectable().isEmpty()).map(Backend::name).toList();
  }

  /** Throws {@link UsageException} if no backend has this name. */
  public static Backend named(String name) {
    return ALL.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> UsageException.unknown("cluster", name, selectable()));
  }
}
