package dev.assay.engine.backend;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.StalledRunException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Saves the evidence of a stalled run. */
final class StallReport {
  private StallReport() {}

  /** Writes all threads' stacks to the run's folder, and returns the exception to end the run. */
  static StalledRunException save(String problem, List<StackTraceElement> driver, RunFiles files) {
    String place =
        driver.stream()
            .filter(frame -> frame.getModuleName() == null)
            .findFirst()
            .map(frame -> " in " + frame.getClassName() + "." + frame.getMethodName())
            .orElse("");
    return new StalledRunException(
        "%s%s, so the run was stopped; %s; 'assay check' can check the history so far"
            .formatted(problem, place, dump(files)));
  }

  /** Unlike {@link Thread#getAllStackTraces}, the JVM's dump includes virtual threads. */
  private static String dump(RunFiles files) {
    try {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(
              files.threads().toAbsolutePath().toString(),
              HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
      return "the threads' stacks are in " + files.threads();
    } catch (IOException | RuntimeException | LinkageError e) {
      return "the threads' stacks cannot be saved (" + ErrorText.of(e) + ")";
    }
  }
}
