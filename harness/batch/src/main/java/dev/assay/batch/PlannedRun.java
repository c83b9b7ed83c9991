package dev.assay.batch;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A run that is yet to be defined, with its faults as the user named them. */
public record PlannedRun(RunSpec spec, List<String> faultWords) {
  public RunResult run(Path out, RunListener listener) throws IOException, InterruptedException {
    return TestSetup.of(spec).test(spec, faultWords, null).run(out, listener);
  }
}
