package dev.assay.engine.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.process.Sandbox;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.run.JvmFlags;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Secrets;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Interruption;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Recording;
import dev.assay.engine.RunListener;
import dev.assay.engine.StalledRunException;
import dev.assay.engine.UsageException;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records a run's history in a second JVM, which runs in a {@link Sandbox} with the nodes. That JVM
 * reads {@code run.json} and reports to the harness in lines of a keyword and a text. When its
 * input ends (the harness was interrupted or killed), it heals all faults, stops the nodes and
 * exits.
 *
 * <p>Each line of its input orders one run, or its early end. In a {@link RunSeries} it then resets
 * the sandbox, and reports {@code ready} if nothing of the run remains. Otherwise it exits, and the
 * next run gets a new one.
 */
final class SandboxedRecorder {
  /** An upper bound on a run apart from its main phase; the recorder's own limits are shorter. */
  private static final Duration ALLOWANCE = Duration.ofHours(1);

  private static final Duration CLEANUP = Duration.ofSeconds(25);
  static final JsonMapper JSON = new JsonMapper();

  /** The line of input that asks the current run to end early. */
  static final String END_EARLY = "end early";

  /** Bounds any leak that the reset does not detect. */
  private static final int MOST_RUNS = 100;

  /** Up to this rate, the optimising compiler takes more processor time than it saves. */
  private static final double LOW_RATE = 2_000;

  private final Process child;
  private final List<?> purpose;
  private int runs;

  private SandboxedRecorder(Recording recording, RunRecord run) throws IOException {
    RunSpec spec = recording.run().spec();
    ProcessBuilder builder = new ProcessBuilder(Sandbox.here().command(java(spec)));
    builder.environment().put(RunRecord.MARK_VARIABLE, run.mark());
    builder.environment().putAll(Secrets.environment(spec.settings()));
    builder.redirectError(ProcessBuilder.Redirect.appendTo(recording.files().log().toFile()));
    this.child = builder.start();
    this.purpose = purpose(spec);
  }

  /** The runs of one recorder must agree in this, since Java caches the addresses of names. */
  private static List<?> purpose(RunSpec spec) {
    return List.of(spec.system(), spec.own(), spec.nodes(), usesQuickCompiler(spec));
  }

  /** A recorder inherits that choice from a search, whose trials can then share it at any rate. */
  private static boolean usesQuickCompiler(RunSpec spec) {
    return (spec.rate() > 0 && spec.rate() <= LOW_RATE)
        || ManagementFactory.getRuntimeMXBean()
            .getInputArguments()
            .containsAll(JvmFlags.of("quick"));
  }

  /** What the recorder needs besides {@code run.json}. Also the listener of its run. */
  record Order(
      String folder,
      long beganNanos,
      boolean replay,
      String mark,
      Sandbox.Owner owner,
      Duration statusEvery,
      boolean keep,
      boolean stopEarly,
      boolean last)
      implements RunListener {
    @Override
    public void notice(String line) {
      RecorderProcess.report("notice", line);
    }

    @Override
    public void status(String line) {
      RecorderProcess.report("status", line);
    }

    @Override
    public void reached(long elections, long faults) {
      RecorderProcess.report("reached", elections + " " + faults);
    }

    @Override
    public void offerEarlyEnd(Runnable end) {
      RecorderProcess.onEarlyEnd(end);
    }
  }

  static void record(Recording recording) throws IOException, InterruptedException {
    Optional<RunSeries> series = RunSeries.current();
    RunSpec spec = recording.run().spec();
    try (Interruption interruption = Interruption.watch(recording.listener());
        RunRecord run = RunRecord.open(recording.files().folder())) {
      SandboxedRecorder warm =
          series.flatMap(RunSeries::take).filter(idle -> idle.readyOrStopped(spec)).orElse(null);
      SandboxedRecorder recorder = warm == null ? new SandboxedRecorder(recording, run) : warm;
      // A plugin may keep state in static fields.
      boolean last =
          series.isEmpty() || ++recorder.runs == MOST_RUNS || !spec.own().plugin().isEmpty();
      boolean recorded = false;
      try {
        for (ProcessState sandbox : ProcessTable.find(recorder.child.pid()).stream().toList()) {
          run.child("sandbox", sandbox);
        }
        recorder.execute(order(recording, run, last), recording, interruption);
        recorded = true;
      } finally {
        if (recorded && !last) {
          series.orElseThrow().keep(recorder);
        } else {
          recorder.stop();
        }
        if (!recorded) {
          Reaper.cleanAfterSandbox(run.mark());
        }
      }
    }
  }

  private void execute(Order order, Recording recording, Interruption interruption)
      throws IOException {
    AtomicBoolean running = new AtomicBoolean(true);
    send(JSON.writeValueAsString(order), running);
    // A late request must not reach the recorder's next run.
    recording.listener().offerEarlyEnd(() -> send(END_EARLY, running));
    interruption.then(this::hangUp);
    Future<?> watchdog =
        killAfter(ALLOWANCE.plusMillis(2 * recording.run().spec().timeLimitMillis()));
    if (order.keep()) {
      watchdog.cancel(false);
      String user = order.owner().uid() == 0 ? "" : " -U --preserve-credentials";
      recording.listener().notice("to reach the nodes: nsenter -t " + child.pid() + " -n" + user);
    }
    try {
      follow(recording, interruption);
    } finally {
      running.set(false);
      watchdog.cancel(false);
    }
  }

  private synchronized void send(String line, AtomicBoolean wanted) {
    try {
      if (wanted.get()) {
        child.getOutputStream().write((line + "\n").getBytes(UTF_8));
        child.getOutputStream().flush();
      }
    } catch (IOException _) {
      // It has exited, which the end of its output shows.
    }
  }

  /** Kills the sandbox, unless the result is cancelled in time. */
  private Future<?> killAfter(Duration limit) {
    CompletableFuture<Boolean> late = new CompletableFuture<>();
    var _ = late.thenRun(child::destroyForcibly);
    return late.completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Waits for the reset. Returns false, and stops the recorder, if it cannot take this run. */
  private boolean readyOrStopped(RunSpec spec) {
    Future<?> watchdog = killAfter(CLEANUP);
    try {
      if (purpose.equals(purpose(spec))
          && "ready ".equals(child.inputReader(UTF_8).readLine())
          && child.isAlive()) {
        return true;
      }
    } catch (IOException _) {
      // It was killed.
    } finally {
      watchdog.cancel(false);
    }
    stop();
    return false;
  }

  /** Ends the recorder and its sandbox. */
  void stop() {
    hangUp();
    try {
      if (!child.waitFor(CLEANUP)) {
        child.destroyForcibly();
      }
    } catch (InterruptedException _) {
      // It finishes its cleanup by itself.
      Thread.currentThread().interrupt();
    }
  }

  private static Order order(Recording recording, RunRecord run, boolean last) {
    RunListener listener = recording.listener();
    return new Order(
        recording.files().folder().toString(),
        recording.clock().beganNanos(),
        recording.test().faults().fixed(),
        run.mark(),
        Sandbox.Owner.current(),
        listener.statusEvery(),
        listener.keep(),
        listener.stopEarly(),
        last);
  }

  /** The same Java, options and class path as this process, without debuggers and agents. */
  private static List<String> java(RunSpec spec) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.matches("-agent.*|-javaagent.*|-XX:AOTCacheOutput.*"))
        .forEach(words::add);
    words.addAll(JvmFlags.of("sandboxed"));
    words.addAll(JvmFlags.of(usesQuickCompiler(spec) ? "paced" : "unpaced"));
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("assay."))
        .forEach(name -> words.add("-D" + name + "=" + System.getProperty(name)));
    words.addAll(List.of("-cp", System.getProperty("java.class.path")));
    words.add("dev.assay.engine.define.RecorderMain");
    return words;
  }

  private void hangUp() {
    try {
      child.getOutputStream().close();
    } catch (IOException _) {
      // It has exited already.
    }
  }

  private void follow(Recording recording, Interruption interruption) throws IOException {
    BufferedReader lines = child.inputReader(UTF_8);
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] said = (line + (line.contains(" ") ? "" : " ")).split(" ", 2);
      switch (said[0]) {
        case "notice" -> recording.listener().notice(said[1]);
        case "status" -> recording.listener().status(said[1]);
        case "reached" -> {
          String[] counts = said[1].split(" ", 2);
          recording.listener().reached(Long.parseLong(counts[0]), Long.parseLong(counts[1]));
        }
        case "usage" -> throw new UsageException(said[1]);
        case "environment" -> throw new EnvironmentException(said[1]);
        case "not-started" -> throw new NotStartedException(said[1]);
        case "stalled" -> throw new StalledRunException(said[1]);
        case "failed" -> throw new IllegalStateException(said[1]);
        case "interrupted" -> throw new InterruptedRunException();
        case "recorded" -> {
          return;
        }
        default -> recording.listener().notice(line);
      }
    }
    if (interruption.asked()) {
      throw new InterruptedRunException();
    }
    throw new IllegalStateException(
        "the process that records the run died; see " + recording.files().log());
  }
}
