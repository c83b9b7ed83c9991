package dev.assay.engine.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.process.Sandbox;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.run.JvmFlags;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Interruption;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.RunListener;
import dev.assay.engine.UsageException;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records a run's history in a second JVM, which runs in a {@link Sandbox} with the nodes. That JVM
 * reads {@code run.json} and reports to the harness in lines of a keyword and a text. When its
 * input ends (the harness was interrupted or killed), it heals all faults, stops the nodes and
 * exits.
 */
final class SandboxedRecorder {
  /** An upper bound on a run apart from its main phase; the recorder's own limits are shorter. */
  private static final Duration ALLOWANCE = Duration.ofHours(1);

  private static final Duration CLEANUP = Duration.ofSeconds(25);
  static final JsonMapper JSON = new JsonMapper();

  private SandboxedRecorder() {}

  /** What the recorder needs besides {@code run.json}. Also the listener of its run. */
  record Order(
      String folder,
      long beganNanos,
      boolean replay,
      String mark,
      Sandbox.Owner owner,
      Duration statusEvery,
      boolean keep,
      boolean stopEarly)
      implements RunListener {
    @Override
    public void notice(String line) {
      RecorderMain.report("notice", line);
    }

    @Override
    public void status(String line) {
      RecorderMain.report("status", line);
    }
  }

  static void record(Recording recording) throws IOException, InterruptedException {
    RunFiles files = recording.files();
    RunListener listener = recording.listener();
    try (Interruption interruption = Interruption.watch();
        RunRecord run = RunRecord.open(files.folder())) {
      Order order = order(recording, run);
      ProcessBuilder builder = new ProcessBuilder(Sandbox.here().command(java(order)));
      builder.environment().put(RunRecord.MARK_VARIABLE, run.mark());
      Process child =
          builder.redirectError(ProcessBuilder.Redirect.appendTo(files.log().toFile())).start();
      try {
        interruption.then(() -> hangUp(child));
        if (listener.keep()) {
          String user = order.owner().uid() == 0 ? "" : " -U --preserve-credentials";
          listener.notice("to reach the nodes: nsenter -t " + child.pid() + " -n" + user);
        } else {
          long limit = ALLOWANCE.toMillis() + 2 * recording.run().spec().timeLimitMillis();
          var _ =
              child
                  .onExit()
                  .orTimeout(limit, TimeUnit.MILLISECONDS)
                  .whenComplete((_, _) -> child.destroyForcibly());
        }
        follow(child, recording, interruption);
      } finally {
        hangUp(child);
        if (!child.waitFor(CLEANUP)) {
          child.destroyForcibly();
        }
      }
    }
  }

  private static Order order(Recording recording, RunRecord run) {
    RunListener listener = recording.listener();
    return new Order(
        recording.files().folder().toString(),
        recording.clock().beganNanos(),
        recording.test().faults().fixed(),
        run.mark(),
        Sandbox.Owner.current(),
        listener.statusEvery(),
        listener.keep(),
        listener.stopEarly());
  }

  /** The same Java, options and class path as this process, without debuggers and agents. */
  private static List<String> java(Order order) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.matches("-agent.*|-javaagent.*|-XX:AOTCacheOutput.*"))
        .forEach(words::add);
    words.addAll(JvmFlags.of("sandboxed"));
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("assay."))
        .forEach(name -> words.add("-D" + name + "=" + System.getProperty(name)));
    words.addAll(List.of("-cp", System.getProperty("java.class.path")));
    words.addAll(List.of(RecorderMain.class.getName(), JSON.writeValueAsString(order)));
    return words;
  }

  private static void hangUp(Process child) {
    try {
      child.getOutputStream().close();
    } catch (IOException _) {
      // It has exited already.
    }
  }

  private static void follow(Process child, Recording recording, Interruption interruption)
      throws IOException {
    BufferedReader lines = child.inputReader(UTF_8);
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] said = (line + (line.contains(" ") ? "" : " ")).split(" ", 2);
      switch (said[0]) {
        case "notice" -> recording.listener().notice(said[1]);
        case "status" -> recording.listener().status(said[1]);
        case "usage" -> throw new UsageException(said[1]);
        case "environment" -> throw new EnvironmentException(said[1]);
        case "not-started" -> throw new NotStartedException(said[1]);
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
