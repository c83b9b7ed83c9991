package dev.assay.systems.zookeeper.client;

import dev.assay.core.run.JvmFlags;
import java.util.List;
import java.util.Map;

/** The JVM options of a node. */
public final class ServerJvm {
  /** The setting that gives nodes a heap size and the optimizing compiler, as in production. */
  public static final String HEAP = "heap";

  private ServerJvm() {}

  /** Throws {@link IllegalArgumentException} if the heap size is malformed. */
  public static List<String> options(Map<String, String> settings) {
    String heap = settings.getOrDefault(HEAP, "");
    if (!heap.matches("|[1-9][0-9]{0,5}[mMgG]")) {
      throw new IllegalArgumentException("the setting heap must be a size such as 1g, not " + heap);
    }
    if (heap.isEmpty()) {
      return JvmFlags.of("small", "quick", "collector", "node", "unsafe");
    }
    List<String> options = JvmFlags.of("collector", "node", "unsafe");
    options.addFirst("-Xmx" + heap);
    return options;
  }
}
