package dev.assay.engine.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.StandardError;
import dev.assay.cluster.process.SandboxReset;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.HistoryWriter;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.Secrets;
import dev.assay.engine.Backend;
import dev.assay.engine.CrashState;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Recording;
import dev.assay.engine.StalledRunException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.SandboxedRecorder.Order;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** The process that {@link SandboxedRecorder} starts in the sandbox. */
public final class RecorderProcess {
  private static final PrintStream HARNESS =
      new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);

  /** Completes when the run of the latest order is asked to end early. */
  private static volatile CompletableFuture<Boolean> earlyEnd = new CompletableFuture<>();

  private RecorderProcess() {}

  /** Defines the test of a run anew, since the process inherits only the run's files. */
  public interface Definer {
    TestDefinition define(RunSpec spec, Backend hosting, TestDefinition.Faults faults)
        throws IOException, InterruptedException;
  }

  /** Each line of the standard input is an {@code Order}, as JSON, or asks for its early end. */
  public static void run(Definer definer) {
    System.setOut(System.err);
    BlockingQueue<String> orders = new ArrayBlockingQueue<>(1);
    Thread.ofPlatform().daemon().start(() -> readUntilExit(orders));
    try {
      serve(orders, definer);
    } catch (IOException | InterruptedException | RuntimeException failure) {
      String keyword =
          switch (failure) {
            case UsageException _ -> "usage";
            case NotStartedException _ -> "not-started";
            case EnvironmentException _ -> "environment";
            case InterruptedRunException _ -> "interrupted";
            case StalledRunException _ -> "stalled";
            default -> "failed";
          };
      if (keyword.equals("failed")) {
        LoggerFactory.getLogger(RecorderProcess.class).error("the run failed", failure);
      }
      report(keyword, ErrorText.message(failure));
    }
    System.exit(0);
  }

  /** The wait for an order ends with the harness at the latest. */
  private static void serve(BlockingQueue<String> orders, Definer definer)
      throws IOException, InterruptedException {
    SandboxReset sandbox = new SandboxReset();
    for (boolean first = true; ; first = false) {
      Order order = SandboxedRecorder.JSON.readValue(orders.take(), Order.class);
      if (!first) {
        StandardError.redirect(new RunFiles(Path.of(order.folder())).log());
      }
      recordInside(order, definer);
      Secrets.forget(new RunFiles(Path.of(order.folder())));
      // No process may write to the run's folder while the harness reads it.
      boolean reusable = !order.last() && sandbox.killProcesses();
      report("recorded", "");
      if (!reusable) {
        return;
      }
      String left = sandbox.restore();
      if (!left.isEmpty()) {
        LoggerFactory.getLogger(RecorderProcess.class)
            .info("the next run needs a new sandbox, because this one left {}", left);
        return;
      }
      report("ready", "");
    }
  }

  private static void readUntilExit(BlockingQueue<String> orders) {
    try {
      BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.equals(SandboxedRecorder.END_EARLY)) {
          earlyEnd.complete(true);
        } else {
          earlyEnd = new CompletableFuture<>();
          orders.add(line);
        }
      }
    } catch (IOException _) {
      // The harness is gone in either case.
    }
    System.exit(0);
  }

  private static void recordInside(Order order, Definer definer)
      throws IOException, InterruptedException {
    RunFiles files = new RunFiles(Path.of(order.folder()));
    RunDescription run = RunSpecJson.read(files.run());
    NamespaceBackend hosting = new NamespaceBackend(order);
    TestDefinition test =
        definer.define(
            run.spec(),
            hosting,
            new TestDefinition.Faults(run.faultWords(), run.plan(), order.replay()));
    Stopwatch clock = new Stopwatch(Instant.parse(run.started()), order.beganNanos());
    Optional<CrashState> state = CrashState.in(files.folder());
    Recording recording = new Recording(state.map(test::on).orElse(test), run, files, clock, order);
    if (state.isEmpty()) {
      recording.on(() -> new RealStage(hosting, recording));
      return;
    }
    try (HistoryWriter writer = HistoryWriter.create(files.history());
        RealStage stage = new RealStage(hosting, recording)) {
      stage.recover(state.get().history(), writer);
    }
  }

  static void onEarlyEnd(Runnable end) {
    var _ = earlyEnd.thenRun(end);
  }

  static void report(String keyword, String text) {
    HARNESS.println(keyword + " " + text.replaceAll("\\R", " "));
  }
}
