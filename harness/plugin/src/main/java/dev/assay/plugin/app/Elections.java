package dev.assay.plugin.app;

/** The workload {@code election}. */
public interface Elections {
  /** Begins to stand, and does not wait to be elected. Closing the result resigns. */
  AutoCloseable campaign(String name, Leadership leadership) throws Exception;
}
