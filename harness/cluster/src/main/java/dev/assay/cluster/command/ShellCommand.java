package dev.assay.cluster.command;

import dev.assay.core.proc.ProcessTree;
import dev.assay.core.run.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The result of a user's command: its exit {@code status} (-1 if it was killed on timeout) and the
 * start of its output as one line ({@code output}).
 */
record ShellCommand(String line, int status, String output) {
  private static final int SHOWN_BYTES = 200;

  /** A server that the command started may keep the output open forever. */
  private static final Duration OUTPUT_LIMIT = Duration.ofMillis(200);

  /** Runs it in its own session, so that Ctrl-C does not interrupt a heal command. */
  static ShellCommand run(String line, Duration limit) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("setsid", "-w", "sh", "-c", line).redirectErrorStream(true).start();
    try {
      process.getOutputStream().close();
      AtomicReference<String> output = new AtomicReference<>("");
      Thread reader = Thread.ofPlatform().daemon().start(() -> read(process, output));
      if (!process.waitFor(limit)) {
        return new ShellCommand(line, -1, "");
      }
      var _ = reader.join(OUTPUT_LIMIT);
      return new ShellCommand(line, process.exitValue(), String.valueOf(output.get()));
    } finally {
      ProcessTree.kill(process);
    }
  }

  private static void read(Process process, AtomicReference<String> output) {
    try (InputStream in = process.getInputStream()) {
      byte[] start = in.readNBytes(SHOWN_BYTES);
      String cut = start.length == SHOWN_BYTES ? Secrets.CUT : "";
      String text = Secrets.masked(new String(start, StandardCharsets.UTF_8) + cut);
      output.set(text.strip().replaceAll("\\s+", " "));
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // Only the exit status matters.
    }
  }

  /** The command and its outcome. */
  String text() {
    return "`%s` %s".formatted(line, outcome());
  }

  String outcome() {
    return (status < 0 ? "timed out" : "exited with " + status)
        + (output.isEmpty() ? "" : " (" + output + ")");
  }
}
