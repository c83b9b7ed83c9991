package dev.assay.systems.zookeeper.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The options of the Java that runs a node. */
public final class ServerJvm {
  /** The setting that gives nodes a heap, and the optimising compiler, as operators run them. */
  public static final String HEAP = "heap";

  /** Small and quick to start: several of these share a machine with the harness. */
  private static final List<String> SMALL =
      List.of("-Xms64m", "-Xmx256m", "-XX:TieredStopAtLevel=1");

  private ServerJvm() {}

  /** Throws {@link IllegalArgumentException} when the heap is no size. */
  public static List<String> options(Map<String, String> settings) {
    String heap = settings.getOrDefault(HEAP, "");
    if (!heap.matches("|[1-9][0-9]{0,5}[mMgG]")) {
      throw new IllegalArgumentException("heap needs a size, as in heap=1g, not " + heap);
    }
    List<String> options = new ArrayList<>(heap.isEmpty() ? SMALL : List.of("-Xmx" + heap));
    options.addAll(
        List.of(
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "--sun-misc-unsafe-memory-access=allow"));
    return options;
  }
}
