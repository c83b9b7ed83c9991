package dev.assay.plugin.app;

import org.jspecify.annotations.Nullable;

/** The workload {@code cache}. Null stands for a key without a value. */
public interface Cache {
  /** Writes to the servers. It must not be repeated after an unknown outcome. */
  void configure(String key, @Nullable String value) throws Exception;

  /** The cached value. Throw if it is not loaded yet. */
  @Nullable String view(String key) throws Exception;
}
