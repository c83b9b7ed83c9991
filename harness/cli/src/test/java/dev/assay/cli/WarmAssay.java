package dev.assay.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A JVM that executes one command of Assay after another. A new JVM needs longer to load and
 * compile Assay than a run on virtual time takes.
 */
final class WarmAssay implements AutoCloseable {
  private static final Duration HUNG = Duration.ofMinutes(20);
  private static final String INTERRUPT = "";

  private final Process process;
  private final Path log;
  private final BlockingQueue<String> exitCodes = new LinkedBlockingQueue<>();

  WarmAssay(Path folder) throws IOException {
    Path root = SourceTree.ofProject().root();
    Path dist = AssayProcess.distribution();
    List<String> words = new ArrayList<>(List.of(AssayProcess.java()));
    words.addAll(AssayProcess.options());
    words.addAll(
        List.of(
            "-XX:+UseSerialGC",
            "--enable-native-access=ALL-UNNAMED",
            "-Dassay.home=" + root,
            "-Dassay.dist=" + dist,
            "-cp",
            dist.resolve("lib") + "/*:" + root.resolve("harness/cli/target/test-classes"),
            Loop.class.getName()));
    log = Files.createTempFile(folder, "assay", ".log");
    process =
        new ProcessBuilder(words).directory(folder.toFile()).redirectError(log.toFile()).start();
    Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(exitCodes::add));
  }

  /** Executes a command, and interrupts it once it has done {@code enough}. */
  AssayProcess execute(List<String> words, Callable<Boolean> enough) throws Exception {
    int before = (int) Files.size(log);
    send(String.join("\t", words));
    boolean interrupted = false;
    for (long end = System.nanoTime() + HUNG.toNanos(); ; ) {
      String code = exitCodes.poll(500, TimeUnit.MILLISECONDS);
      if (code != null || !process.isAlive() || System.nanoTime() > end) {
        byte[] all = Files.readAllBytes(log);
        String printed = new String(all, before, all.length - before, UTF_8);
        assertThat(code).as("the exit code of %s: %s", words, printed).isNotNull();
        return new AssayProcess(Integer.parseInt(code), printed, "");
      }
      if (!interrupted && enough.call()) {
        interrupted = true;
        send(INTERRUPT);
      }
    }
  }

  private void send(String line) throws IOException {
    process.outputWriter().append(line).append('\n').flush();
  }

  @Override
  public void close() {
    process.destroy();
    var _ = process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join();
    process.destroyForcibly();
  }

  /** Reads a command from each line, and prints only its exit code on standard output. */
  static final class Loop {
    private Loop() {}

    public static void main(String[] arguments) throws IOException {
      PrintStream exitCodes = System.out;
      System.setOut(System.err);
      BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      Thread command = new Thread();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] words = line.split("\t", -1);
        if (line.equals(INTERRUPT)) {
          command.interrupt();
        } else {
          command = new Thread(() -> exitCodes.println(Main.guarded(() -> Main.execute(words))));
          command.start();
        }
      }
      System.exit(0);
    }
  }
}
