package dev.assay.virtual.cluster;

import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.system.Container;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.kernel.Job;
import dev.assay.virtual.time.Fibers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Starts the containers of a Compose file, each once those that it depends on are far enough. A
 * service that is no node gets no faults, and logs to {@code services/NAME.log}.
 */
final class Services {
  private static final Duration POLL = Duration.ofMillis(100);

  /** A health check runs at least this often, since virtual seconds of waiting cost real time. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final int MOST_RESTARTS = 100;

  private final VirtualNode.Shared shared;
  private final Path logs;
  private final Map<String, Service> all = new LinkedHashMap<>();

  /** {@code node} is null for any other service. */
  private final class Service {
    final GuestImage image;
    final Guest guest;
    final @Nullable VirtualNode node;
    @Nullable Job job;
    boolean healthy;
    String failure = "";

    Service(GuestImage image, Guest guest, @Nullable VirtualNode node) {
      this.image = image;
      this.guest = guest;
      this.node = node;
    }

    String name() {
      return image.container.service();
    }

    boolean hasReached(Container.Stage stage) {
      return switch (stage) {
        case STARTED -> job != null;
        case HEALTHY -> healthy;
        case COMPLETED -> job != null && job.exit().orElse(-1) == 0;
      };
    }

    String where() {
      return " (see " + (node == null ? logs.resolve(name() + ".log") : node.log()) + ")";
    }
  }

  private interface Step {
    void take() throws IOException, InterruptedException;
  }

  Services(VirtualNode.Shared shared, Path logs) {
    this.shared = shared;
    this.logs = logs;
  }

  void add(GuestImage image, Guest guest, @Nullable VirtualNode node) {
    all.put(image.container.service(), new Service(image, guest, node));
  }

  /** Returns once all containers have started. */
  void start() throws IOException, InterruptedException {
    for (Service service : all.values()) {
      var _ = shared.machine().start(() -> attempt(service, () -> run(service)));
    }
    for (Service service : all.values()) {
      await(service, Container.Stage.STARTED);
    }
  }

  private static void attempt(Service service, Step step) {
    try {
      step.take();
    } catch (IOException e) {
      service.failure = ErrorText.message(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void await(Service service, Container.Stage stage)
      throws IOException, InterruptedException {
    long deadline = shared.machine().nanos() + LIMIT.toNanos();
    while (!service.hasReached(stage)) {
      if (!service.failure.isEmpty()) {
        throw new IOException(service.failure);
      }
      if (shared.machine().nanos() > deadline) {
        throw new IOException(
            "the service %s has not %s in 5 minutes%s"
                .formatted(
                    service.name(),
                    stage == Container.Stage.COMPLETED ? "ended" : "come up",
                    service.where()));
      }
      shared.machine().sleep(POLL);
    }
  }

  private void run(Service service) throws IOException, InterruptedException {
    for (Map.Entry<String, Container.Stage> need : service.image.container.needs().entrySet()) {
      await(Objects.requireNonNull(all.get(need.getKey())), need.getValue());
    }
    service.job = service.node == null ? launch(service) : service.node.start().job;
    if (isAwaitedHealthy(service)) {
      var _ = shared.machine().start(() -> attempt(service, () -> checkHealth(service)));
    }
    for (int restarts = 0; service.node == null; restarts++) {
      OptionalInt exit = exit(service.job, BlockingFile.UNLIMITED);
      if (exit.orElse(0) == 0) {
        return;
      }
      if (!service.image.container.restarts() || restarts == MOST_RESTARTS) {
        throw new IOException(
            "the service %s exited with status %d%s"
                .formatted(service.name(), exit.getAsInt(), service.where()));
      }
      shared.machine().sleep(CHECK_INTERVAL);
      service.job = launch(service);
    }
  }

  private boolean isAwaitedHealthy(Service service) {
    return all.values().stream()
        .anyMatch(it -> it.image.container.needs().get(service.name()) == Container.Stage.HEALTHY);
  }

  private Job launch(Service service) throws IOException {
    service.image.prepare(shared.root().temporary().resolve(service.guest.name));
    return execute(service, service.image.command(new Command(List.of(), Map.of())), "");
  }

  private Job execute(Service service, Command command, String kind) throws IOException {
    Path file = Files.createDirectories(logs).resolve(service.name() + kind + ".log");
    GuestLog log = new GuestLog(shared.kernel(), service.guest, file, () -> {});
    return shared.machine().start(service.guest, command, service.image.folder(), log.streams());
  }

  private OptionalInt exit(Job job, Duration limit) throws InterruptedException {
    Fibers fibers = shared.machine().fibers;
    job.onExit(fibers.current()::wake);
    var _ = fibers.await(() -> job.exit().isPresent(), limit);
    return job.exit();
  }

  private void checkHealth(Service service) throws IOException, InterruptedException {
    Container.Health health = service.image.health();
    Command check =
        service
            .image
            .healthCheck()
            .orElseThrow(
                () -> new IOException("the service " + service.name() + " has no health check"));
    Duration patience = health.startPeriod().plus(health.interval().multipliedBy(health.retries()));
    long deadline = shared.machine().nanos() + patience.toNanos();
    while (!service.healthy) {
      if (shared.machine().nanos() > deadline) {
        throw new IOException("the service " + service.name() + " is unhealthy" + service.where());
      }
      shared.machine().sleep(Collections.min(List.of(health.interval(), CHECK_INTERVAL)));
      Job job = execute(service, check, "-health");
      service.healthy = exit(job, health.timeout()).orElse(1) == 0;
      job.signal(9);
    }
  }
}
