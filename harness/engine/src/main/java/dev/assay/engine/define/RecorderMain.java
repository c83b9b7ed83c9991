package dev.assay.engine.define;

import dev.assay.engine.backend.RecorderProcess;

/** The entry point of the {@link RecorderProcess}, which is started by this class's name. */
public final class RecorderMain {
  private RecorderMain() {}

  public static void main(String[] arguments) {
    RecorderProcess.run((spec, hosting, faults) -> TestSetup.of(spec, hosting).test(spec, faults));
  }
}
