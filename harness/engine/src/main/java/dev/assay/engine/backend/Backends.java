package dev.assay.engine.backend;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.UsageException;
import java.util.List;

/** All backends. */
public final class Backends {
  public static final Backend PROCESS = new ProcessBackend();
  public static final Backend NAMESPACE = new NamespaceBackend(null);
  public static final Backend DOCKER = new DockerBackend();
  public static final Backend COMPOSE = new ComposeBackend();
  public static final Backend HOSTS = new HostsBackend();
  public static final Backend SIMULATOR = new SimulatorBackend();
  public static final Backend ENDPOINTS = new EndpointBackend();
  public static final Backend BORROWED = new BorrowedBackend();

  private static final List<Backend> ALL =
      List.of(PROCESS, NAMESPACE, DOCKER, COMPOSE, HOSTS, SIMULATOR, ENDPOINTS, BORROWED);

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

  public static Backend of(RunSpec spec) {
    return named(spec.cluster());
  }
}
