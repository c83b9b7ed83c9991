package dev.assay.plugin;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A client of registers, called by one thread at a time. Throw {@link NotDoneException} only if the
 * call had no effect and never will. Any other exception means that the outcome is unknown; the
 * client is then closed and a new one is opened. When in doubt, throw another exception: a write
 * that was reported as not done and is read later counts as a violation.
 */
public interface OwnClient extends AutoCloseable {
  /** The register's value; null if it was never written. */
  @Nullable Long read(String key) throws Exception;

  void write(String key, long value) throws Exception;

  /** Writes the value only if the register holds {@code expected}; returns whether it did. */
  boolean cas(String key, long expected, long value) throws Exception;

  /** Called once, possibly during another call. Must not block. */
  @Override
  default void close() throws IOException {}
}
