package dev.assay.cluster.docker;

import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.docker.PrivateMounts.Mounted;
import dev.assay.cluster.linux.Program;
import dev.assay.core.spi.SystemUnderTest.Image;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the user's data into volumes of a run. The engine does the reading and writing, through
 * containers that are never started: it can read every owner's files, keeps their owners, and can
 * remove the copies later.
 */
final class VolumeCopies implements PrivateMounts.Storage {
  private static final long MOST_GIB = 10;
  private static final Duration LIMIT = Duration.ofMinutes(30);
  private static final String DATA = "/data";

  private final ContainerEngine engine;
  private final String project;
  private final Map<String, String> labels;
  private final Path scratch;
  private final Consumer<String> notes;
  private final Deadline deadline = Deadline.in(LIMIT);
  private long bytes;
  private int copies;

  VolumeCopies(
      ContainerEngine engine,
      String project,
      Map<String, String> labels,
      Path scratch,
      Consumer<String> notes) {
    this.engine = engine;
    this.project = project;
    this.labels = labels;
    this.scratch = scratch;
    this.notes = notes;
  }

  @Override
  public String volume(String name, Map<String, String> options) throws IOException {
    String full = project + "-" + name;
    engine.run(client ->
        client.createVolumeCmd().withName(full).withDriverOpts(options).withLabels(labels));
    return full;
  }

  @Override
  public List<Mounted> mountsOf(String container) throws IOException {
    try {
      return stream(engine.inspect(container).getMounts())
          .map(mount ->
              new Mounted(
                  Objects.toString(mount.getName(), Objects.toString(mount.getSource(), "")),
                  String.valueOf(mount.getDestination()),
                  Boolean.TRUE.equals(mount.getRW())))
          .filter(mount -> !mount.source().isEmpty())
          .toList();
    } catch (IOException failed) {
      throw new EnvironmentException(
          "volumes_from needs the container %s: create it (%s)"
              .formatted(container, reason(failed)),
          failed);
    }
  }

  @Override
  public Path copy(Path source) throws IOException, InterruptedException {
    String volume = volume("copy." + ++copies, Map.of());
    Path root =
        Path.of(engine.ask(client -> client.inspectVolumeCmd(volume).exec()).getMountpoint());
    if (source.isAbsolute() && Files.notExists(source)) {
      return root;
    }
    notes.accept(
        inUse(source)
            ? "warning: the copy of %s may be inconsistent: a running container uses it"
                .formatted(source)
            : "the run uses a copy of " + source);
    try {
      // The engine locks a container while it copies, so each end needs its own.
      String from = container(source, AccessMode.ro);
      String to = container(Path.of(volume), AccessMode.rw);
      try (InputStream archive =
          new Bounded(
              engine.ask(client -> client.copyArchiveFromContainerCmd(from, DATA).exec()))) {
        engine.run(client ->
            client.copyArchiveToContainerCmd(to).withRemotePath(DATA).withTarInputStream(archive));
      }
      ContainerReaper.remove(engine, from);
      ContainerReaper.remove(engine, to);
    } catch (IOException failed) {
      throw new EnvironmentException(
          "cannot copy %s (%s): mount it read-only, or allow writes to it with the label %s"
              .formatted(source, reason(failed), PrivateProject.SHARED_LABEL),
          failed);
    }
    return Path.of(root + DATA);
  }

  private static <T> Stream<T> stream(@Nullable List<T> list) {
    return list == null ? Stream.empty() : list.stream();
  }

  private static String reason(IOException failed) {
    return String.valueOf(failed.getMessage()).strip().replaceAll("\\s+", " ");
  }

  private boolean inUse(Path source) throws IOException {
    return engine.ask(client -> client.listContainersCmd().exec()).stream()
        .flatMap(container -> stream(container.getMounts()))
        .filter(mount -> Boolean.TRUE.equals(mount.getRw()))
        .flatMap(mount -> Stream.of(mount.getName(), mount.getSource()))
        .anyMatch(used -> used != null && (used + "/").startsWith(source + "/"));
  }

  private String container(Path source, AccessMode mode) throws IOException, InterruptedException {
    String program = Program.path("true");
    String image =
        ImageBuilder.ensure(engine, Image.ofProgram("assay-copy", Path.of(program)), scratch);
    Bind bind = new Bind(source.toString(), new Volume(DATA), mode);
    return engine.ask(client ->
        client
            .createContainerCmd(image)
            .withCmd(program)
            .withLabels(labels)
            .withHostConfig(HostConfig.newHostConfig().withBinds(bind).withNetworkMode("none"))
            .exec()
            .getId());
  }

  /** Fails when the run's copies together are too large or too slow. */
  private final class Bounded extends FilterInputStream {
    Bounded(InputStream archive) {
      super(archive);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      bytes += Math.max(0, count);
      if (bytes > MOST_GIB << 30 || deadline.passed()) {
        throw new IOException(
            "copies are limited to %d GiB and %d minutes".formatted(MOST_GIB, LIMIT.toMinutes()));
      }
      return count;
    }
  }
}
