package dev.assay.engine.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.SandboxedRecorder.Order;
import dev.assay.engine.define.TestSetup;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/** The process that {@link SandboxedRecorder} starts in the sandbox. */
public final class RecorderMain {
  private static final PrintStream HARNESS =
      new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);

  private RecorderMain() {}

  /** The only argument is an {@code Order}, as JSON. */
  public static void main(String[] arguments) {
    System.setOut(System.err);
    Thread.ofPlatform().daemon().start(RecorderMain::exitAtEndOfInput);
    Order order = SandboxedRecorder.JSON.readValue(arguments[0], Order.class);
    try {
      recordInside(order);
      report("recorded", "");
    } catch (IOException | InterruptedException | RuntimeException failure) {
      String keyword =
          switch (failure) {
            case UsageException _ -> "usage";
            case NotStartedException _ -> "not-started";
            case EnvironmentException _ -> "environment";
            case InterruptedRunException _ -> "interrupted";
            default -> "failed";
          };
      if (keyword.equals("failed")) {
        LoggerFactory.getLogger(RecorderMain.class).error("the run failed", failure);
      }
      report(keyword, Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }
    System.exit(0);
  }

  private static void exitAtEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // The harness is gone in either case.
    }
    System.exit(0);
  }

  private static void recordInside(Order order) throws IOException, InterruptedException {
    RunFiles files = new RunFiles(Path.of(order.folder()));
    RunDescription run = RunSpecJson.read(files.run());
    NamespaceBackend hosting = new NamespaceBackend(order);
    TestDefinition test =
        TestSetup.of(run.spec(), hosting)
            .test(
                run.spec(),
                new TestDefinition.Faults(run.faultWords(), run.plan(), order.replay()));
    Stopwatch clock = new Stopwatch(Instant.parse(run.started()), order.beganNanos());
    Recording recording = new Recording(test, run, files, clock, order);
    recording.on(() -> new RealStage(hosting, recording));
  }

  static void report(String keyword, String text) {
    HARNESS.println(keyword + " " + text.replaceAll("\\R", " "));
  }
}
