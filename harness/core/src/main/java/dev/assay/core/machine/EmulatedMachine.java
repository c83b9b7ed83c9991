package dev.assay.core.machine;

import java.io.IOException;
import java.nio.file.Path;

/** A virtual machine, with what it takes to run a part of the harness as one of its programs. */
public interface EmulatedMachine extends Machine {
  @Override
  default boolean isVirtual() {
    return true;
  }

  /**
   * Copies a real file or folder to this machine. Returns the copy's path, which does not depend on
   * where the original is.
   */
  String copyIn(Path original) throws IOException;

  /** Ends the run without blaming a node. The reason is in whole sentences. */
  void abandon(String reason);
}
