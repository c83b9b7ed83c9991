package dev.assay.core.runner;

/** A client that may take seconds to open, as a program does. The main phase waits for it. */
public interface SlowToOpen {
  /**
   * Opens the client ahead of its first operation. Runs {@code done}, on any thread, once that has
   * succeeded or failed. Must not block.
   */
  void open(Runnable done);

  /** Whether it has begun to open, and has neither succeeded nor failed. Must not block. */
  boolean isOpening();
}
