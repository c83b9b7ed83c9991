package dev.assay.core.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program that runs from an image, with what a user has changed of the image's own settings.
 * Empty texts and absent lists leave those as they are.
 *
 * @param names its host name, and then its other names on the network
 * @param image a name in the local engine, or the absolute path of an archive or an OCI layout
 * @param needs the services that must have come this far before it starts
 * @param restarts whether it is started again after a failure, if it is no node
 */
public record Container(
    String service,
    List<String> names,
    String image,
    Program program,
    List<Mount> mounts,
    Optional<Health> health,
    Map<String, Stage> needs,
    boolean restarts) {
  public record Program(
      Optional<List<String>> entryPoint,
      Optional<List<String>> arguments,
      Map<String, String> environment,
      String user,
      String folder) {}

  /** What lies at an absolute path of a container instead of the image's files. */
  public sealed interface Mount {
    String target();
  }

  /** A folder on the node's disk, which begins with the image's files. */
  public record Disk(String target) implements Mount {}

  /** A folder that all containers with this volume share. */
  public record Shared(String target, String volume) implements Mount {}

  /** A file or folder of this machine. A writable one is a copy. */
  public record Bound(String target, Path source, boolean writable) implements Mount {}

  /** A file with this content. */
  public record Text(String target, String content) implements Mount {}

  /**
   * A health check. An empty {@code test} is the image's, and so is a time or a number of zero.
   *
   * @param test begins with {@code CMD}, {@code CMD-SHELL} or {@code NONE}
   */
  public record Health(
      List<String> test, Duration interval, Duration timeout, Duration startPeriod, int retries) {
    public static final Health DOCKERS =
        new Health(
            List.of("NONE"), Duration.ofSeconds(30), Duration.ofSeconds(30), Duration.ZERO, 3);

    public Health over(Health base) {
      return new Health(
          test.isEmpty() ? base.test : test,
          interval.isZero() ? base.interval : interval,
          timeout.isZero() ? base.timeout : timeout,
          startPeriod.isZero() ? base.startPeriod : startPeriod,
          retries == 0 ? base.retries : retries);
    }
  }

  public enum Stage {
    STARTED,
    HEALTHY,
    COMPLETED
  }

  /** A node that has only its image, and gets its arguments at each start. */
  public static Container of(String node, String image) {
    var program = new Program(Optional.empty(), Optional.empty(), Map.of(), "", "");
    return new Container(
        node, List.of(node), image, program, List.of(), Optional.empty(), Map.of(), false);
  }

  /** Whether this names an archive or an OCI layout, and not an image of the engine. */
  public static boolean isFile(String image) {
    return image.startsWith("/");
  }
}
