package dev.assay.junit;

import dev.assay.plugin.OwnServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** One test of an {@link AssayTest} with a {@code client}. Assay runs in a process of its own. */
record ApplicationRun(AssayTest test, long seed, String again)
    implements TestTemplateInvocationContext, BeforeTestExecutionCallback {
  private static final int INVALID = 1;
  private static final int UNKNOWN = 2;
  private static final int USAGE = 64;
  private static final int ENVIRONMENT = 75;

  /** A run has deadlines of its own, and this only ends one that hangs. */
  private static final Duration LIMIT = Duration.ofHours(6);

  @Override
  public String getDisplayName(int index) {
    return "[" + index + "] seed " + seed;
  }

  @Override
  public List<Extension> getAdditionalExtensions() {
    return List.of(this);
  }

  @Override
  public void beforeTestExecution(ExtensionContext context)
      throws IOException, InterruptedException {
    AssayCommand ended = AssayCommand.run(command(context), LIMIT, context);
    String text = ended.output();
    switch (ended.exitCode()) {
      case 0 -> context.publishReportEntry(Map.of("seed", "" + seed, "verdict", "valid"));
      case INVALID, UNKNOWN -> {
        // What precedes the verdict is progress.
        String verdict = text.replaceFirst("(?s)^.*?(?m:^(?=INVALID|unknown))", "");
        String why = "%s%n%nthis test again: %s%d".formatted(verdict, again, seed);
        if (ended.exitCode() == UNKNOWN && test.unknown() == WhenUnknown.ABORT) {
          throw new TestAbortedException(why);
        }
        throw new AssertionFailedError(why);
      }
      case USAGE -> throw new ExtensionConfigurationException(text);
      case ENVIRONMENT -> throw Environment.absent(new IOException(text), context);
      default ->
          throw new AssertionFailedError(
              "assay run exited with %d:%n%s".formatted(ended.exitCode(), text));
    }
  }

  private List<String> command(ExtensionContext context) throws IOException {
    if (test.server() != OwnServer.class || !(test.file() + test.bug()).isEmpty()) {
      throw new ExtensionConfigurationException(
          "@AssayTest: client goes with system, and not with server, file or bug");
    }
    var application =
        new Application(
            test.system(),
            test.client(),
            test.lease(),
            List.of(test.claims()),
            List.of(test.settings()));
    List<String> command = new ArrayList<>(List.of("run", "--seed=" + seed, "--out=" + test.out()));
    command.addAll(application.options(Path.of(test.out()), context));
    Stream.of(
            "--cluster=" + test.cluster(),
            "--nodes=" + (test.nodes() == 0 ? "" : test.nodes()),
            "--workload=" + test.workload(),
            "--faults=" + String.join(",", test.faults()),
            "--concurrency=" + (test.concurrency() == 0 ? "" : test.concurrency()),
            "--rate=" + (test.rate() == 0 ? "" : test.rate()),
            "--time-limit=" + test.timeLimit(),
            "--fault-duration=" + test.faultDuration(),
            "--fault-interval=" + test.faultInterval())
        .filter(it -> !it.endsWith("="))
        .forEach(command::add);
    return command;
  }
}
