package dev.assay.cluster.fault;

import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.linux.Signal;
import java.io.IOException;
import java.util.Collection;

/** Kills, pauses and resumes the processes of nodes. */
public interface ProcessControl {
  /** Signals all the servers at once: kill, terminate, pause or resume. */
  void signal(Signal signal, Collection<? extends Life> lives)
      throws IOException, InterruptedException;

  /**
   * Sends SIGKILL ahead of {@link #signal}, if that waits for the exit: a process cannot exit while
   * one of its disk calls is held. Returns whether it did.
   */
  default boolean killWithoutWaiting(Life life) throws IOException, InterruptedException {
    return false;
  }

  /** The kernel's view of whether a process is paused. */
  Held look(Life life) throws IOException;

  /** How many of a process's threads are paused, and how, such as {@code in state T}. */
  record Held(long held, long threads, String how) {}
}
