package dev.assay.core.run;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Identifies the processes of a hook or a client program by an environment variable, which their
 * descendants inherit even if they daemonize.
 *
 * @param program a client program's number, from 1; 0 for a hook
 * @param address the {@code host:port} of the node for which it was started
 */
public record HelperMark(long program, String address) {
  public static final String VARIABLE = "ASSAY_HELPER";

  /** Identifies this JVM. Its pid alone is not unique across PID namespaces. */
  private static final String HARNESS =
      ProcessHandle.current().pid()
          + "-"
          + ProcessHandle.current().info().startInstant().map(Instant::toEpochMilli).orElse(0L)
          + " ";

  private static final AtomicLong PROGRAMS = new AtomicLong();

  public static HelperMark ofHook(String address) {
    return new HelperMark(0, address);
  }

  /** Each call returns the mark of a new program. */
  public static HelperMark ofClient(String address) {
    return new HelperMark(PROGRAMS.incrementAndGet(), address);
  }

  /** Marks the process that the builder starts, and returns the builder. */
  public ProcessBuilder on(ProcessBuilder builder) {
    builder.environment().put(VARIABLE, HARNESS + program + " " + address);
    return builder;
  }

  /** The mark that this JVM has put into an environment of {@code NAME=value} entries. */
  public static Optional<HelperMark> in(List<String> environment) {
    String prefix = VARIABLE + "=" + HARNESS;
    return environment.stream()
        .filter(entry -> entry.startsWith(prefix))
        .map(entry -> entry.substring(prefix.length()).split(" ", 2))
        .filter(parts -> parts.length == 2 && parts[0].matches("\\d{1,18}"))
        .map(parts -> new HelperMark(Long.parseLong(parts[0]), parts[1]))
        .findFirst();
  }
}
