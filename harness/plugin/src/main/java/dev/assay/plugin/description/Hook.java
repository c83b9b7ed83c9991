package dev.assay.plugin.description;

import dev.assay.core.machine.Machine;
import dev.assay.core.run.HelperMark;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A shell command with a timeout. */
record Hook(String name, String script, Duration timeout) {
  private static final int KEPT_CHARACTERS = 64 << 10;
  private static final int SHOWN_CHARACTERS = 300;

  /** The other hooks only ask. */
  private static final Set<String> CHANGING = Set.of("init", "leave", "join");

  /** A process that the hook has started may keep the output open. */
  private static final Duration OUTPUT_LIMIT = Duration.ofSeconds(1);

  /**
   * A call's exit status (-1 if killed on timeout) and the tail of its stdout and stderr, which is
   * {@code shown} without secrets.
   */
  record Result(Hook hook, int status, String output, String shown) {
    /** One line with the tail of the output, where a stack trace has its error. */
    String text() {
      return "hook " + hook.name + " " + outcome();
    }

    String outcome() {
      String line = shown.strip().replaceAll("\\s+", " ");
      int cut = Math.max(0, line.length() - SHOWN_CHARACTERS);
      return "%s%s"
          .formatted(
              status < 0 ? "timed out and was killed" : "exited with " + status,
              line.isEmpty() ? "" : (cut > 0 ? ": ..." : ": ") + line.substring(cut));
    }
  }

  /** The program {@code timeout} kills the whole process group, even if the harness has died. */
  Result run(Map<String, String> values, Duration limit, DescribedSecrets secrets)
      throws IOException, InterruptedException {
    String seconds = String.format(Locale.ROOT, "%.3f", (limit.toMillis() + 1) / 1e3);
    Machine machine = Machine.current();
    // A virtual machine's programs die with the harness anyway.
    List<String> words =
        new ArrayList<>(
            machine.isVirtual() ? List.of() : List.of("timeout", "-s", "KILL", seconds));
    words.addAll(Placeholders.words(script, values));
    HelperMark mark = HelperMark.ofHook(values.getOrDefault("address", ""));
    Process process = machine.launch(mark.on(new ProcessBuilder(words)).redirectErrorStream(true));
    if (CHANGING.contains(name)) {
      machine.actsOn(
          process,
          Stream.of("name", "member.name").filter(values::containsKey).map(values::get).toList());
    }
    long began = MonotonicClock.nanos();
    try {
      process.getOutputStream().close();
      StringBuilder output = new StringBuilder();
      Machine.Task reader =
          machine.start(Thread.ofPlatform().daemon().factory(), () -> keepEnd(process, output));
      boolean ended = process.waitFor(machine.isVirtual() ? limit : limit.plus(OUTPUT_LIMIT));
      // The program's clock started a little earlier than ours.
      boolean late = MonotonicClock.nanos() - began > limit.toNanos() / 2;
      int status = !ended || (late && process.exitValue() == 137) ? -1 : process.exitValue();
      var _ = reader.join(OUTPUT_LIMIT);
      synchronized (output) {
        String text = output.toString();
        return new Result(this, status, text, secrets.maskedOutput(text, values));
      }
    } finally {
      machine.kill(process);
    }
  }

  private static void keepEnd(Process process, StringBuilder output) {
    try (InputStream in = process.getInputStream()) {
      byte[] bytes = new byte[8_192];
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        synchronized (output) {
          output.append(new String(bytes, 0, count, StandardCharsets.UTF_8));
          output.delete(0, Math.max(0, output.length() - KEPT_CHARACTERS));
        }
      }
    } catch (IOException _) {
      // Only the exit status matters.
    }
  }
}
