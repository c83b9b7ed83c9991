package dev.assay.plugin.description;

import dev.assay.core.machine.Machine;
import dev.assay.core.run.HelperMark;
import dev.assay.core.run.SecretMask;
import dev.assay.core.run.Secrets;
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
import org.jspecify.annotations.Nullable;

/** A shell command with a timeout. */
record Hook(String name, String script, Duration timeout) {
  static final int KEPT_CHARACTERS = 64 << 10;
  private static final int SHOWN_CHARACTERS = 300;

  /** The other hooks only ask. */
  private static final Set<String> CHANGING = Set.of("init", StartHook.NAME, "leave", "join");

  /** A process that the hook has started may keep the output open. */
  private static final Duration OUTPUT_LIMIT = Duration.ofSeconds(1);

  /**
   * A call's exit status (-1 if killed on timeout) and the tails of what it printed.
   *
   * @param output its stdout, which alone holds an answer
   * @param shownOutput that without secrets
   * @param shownErrors its stderr without secrets
   */
  record Result(Hook hook, int status, String output, String shownOutput, String shownErrors) {
    /** One line with the tail of the output, where a stack trace has its error. */
    String text() {
      return "hook " + hook.name + " " + outcome();
    }

    String outcome() {
      String line = (shownOutput + " " + shownErrors).strip().replaceAll("\\s+", " ");
      int cut = Math.max(0, line.length() - SHOWN_CHARACTERS);
      return "%s%s"
          .formatted(
              status < 0 ? "timed out and was killed" : "exited with " + status,
              line.isEmpty() ? "" : (cut > 0 ? ": ..." : ": ") + line.substring(cut));
    }
  }

  /** The program {@code timeout} kills the whole process group, even if the harness has died. */
  Result run(Map<String, String> values, Duration limit) throws IOException, InterruptedException {
    return run(values, limit, null);
  }

  /**
   * The same with the {@link InitSecret}, unless that is null. It is no argument of any program,
   * since every user can read those.
   */
  Result run(Map<String, String> values, Duration limit, @Nullable String secret)
      throws IOException, InterruptedException {
    String seconds = String.format(Locale.ROOT, "%.3f", (limit.toMillis() + 1) / 1e3);
    Machine machine = Machine.current();
    // A virtual machine's programs die with the harness anyway.
    List<String> words =
        new ArrayList<>(
            machine.isVirtual() ? List.of() : List.of("timeout", "-s", "KILL", seconds));
    words.addAll(Placeholders.words(script, values));
    HelperMark mark = HelperMark.ofHook(values.getOrDefault("address", ""));
    ProcessBuilder builder = mark.on(new ProcessBuilder(words));
    if (secret != null) {
      builder.environment().put(Template.variable(InitSecret.PLACEHOLDER), secret);
    }
    Process process = machine.launch(builder);
    if (CHANGING.contains(name)) {
      machine.actsOn(
          process,
          Stream.of("name", "member.name").filter(values::containsKey).map(values::get).toList());
    }
    Result raw = awaited(process, limit);
    String output = Secrets.masked(raw.output);
    String errors = Secrets.masked(raw.shownErrors);
    if (secret != null && name.equals("init")) {
      // The output of init is the secret, even if the call fails.
      output = "";
      errors = Secrets.masked(SecretMask.of(Secrets.withWords(raw.output)).masked(raw.shownErrors));
    }
    return new Result(this, raw.status, raw.output, output, errors);
  }

  /** The result before any masking. */
  private Result awaited(Process process, Duration limit) throws IOException, InterruptedException {
    Machine machine = Machine.current();
    long began = MonotonicClock.nanos();
    try {
      process.getOutputStream().close();
      Tail output = new Tail(machine, process.getInputStream());
      Tail errors = new Tail(machine, process.getErrorStream());
      boolean ended = process.waitFor(machine.isVirtual() ? limit : limit.plus(OUTPUT_LIMIT));
      // The program's clock started a little earlier than ours.
      boolean late = MonotonicClock.nanos() - began > limit.toNanos() / 2;
      int status = !ended || (late && process.exitValue() == 137) ? -1 : process.exitValue();
      long until = MonotonicClock.nanos() + OUTPUT_LIMIT.toNanos();
      String text = output.text(until);
      return new Result(this, status, text, text, errors.text(until));
    } finally {
      machine.kill(process);
    }
  }

  /** Reads a stream to its end, and keeps the last characters. */
  private static final class Tail {
    private final StringBuilder kept = new StringBuilder();
    private final Machine.Task reader;

    Tail(Machine machine, InputStream stream) {
      reader = machine.start(Thread.ofPlatform().daemon().factory(), () -> read(stream));
    }

    private void read(InputStream stream) {
      try (InputStream in = stream) {
        byte[] bytes = new byte[8_192];
        for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
          synchronized (kept) {
            kept.append(new String(bytes, 0, count, StandardCharsets.UTF_8));
            kept.delete(0, Math.max(0, kept.length() - KEPT_CHARACTERS));
          }
        }
      } catch (IOException _) {
        // Only the exit status matters.
      }
    }

    /** Waits for the stream's end, but not beyond this time. */
    String text(long untilNanos) throws InterruptedException {
      var _ = reader.join(Duration.ofNanos(Math.max(1, untilNanos - MonotonicClock.nanos())));
      synchronized (kept) {
        return kept.toString();
      }
    }
  }
}
