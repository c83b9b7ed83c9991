package dev.assay.cluster.resource;

import java.io.IOException;

/**
 * Limits the CPU and memory of a node, including its future processes. Calls block for a bounded
 * time.
 */
public interface ResourceLimiter {
  /** Sets a percentage of one core, or {@link dev.assay.cluster.linux.Cgroup#NONE}. */
  void cpu(String node, long percent) throws IOException;

  /**
   * Sets a memory limit, or {@link dev.assay.cluster.linux.Cgroup#NONE}. Also throws if more is in
   * use and cannot be reclaimed.
   */
  void memory(String node, long bytes) throws IOException;
}
