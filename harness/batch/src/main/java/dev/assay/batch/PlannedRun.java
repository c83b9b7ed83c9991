package dev.assay.batch;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run that is yet to be defined, with its faults as the user named them.
 *
 * @param plan null if the seed draws it
 */
public record PlannedRun(RunSpec spec, List<String> faultWords, @Nullable List<PlannedFault> plan) {
  public PlannedRun(RunSpec spec, List<String> faultWords) {
    this(spec, faultWords, null);
  }

  public RunResult run(Path out, RunListener listener) throws IOException, InterruptedException {
    return TestSetup.of(spec).test(spec, faultWords, plan).run(out, listener);
  }
}
