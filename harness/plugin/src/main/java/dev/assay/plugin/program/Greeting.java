package dev.assay.plugin.program;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.machine.Machine;
import dev.assay.core.proc.ProcessTree;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client program's optional first line, which describes it and its server. {@code text} asks for
 * numbers as strings; {@code log} is a glob for the files with checksums; {@code server} is the
 * version.
 */
public record Greeting(
    Set<String> operations,
    boolean text,
    String consistency,
    String log,
    long failoverMillis,
    String server,
    boolean keepsData,
    int largestValue,
    long leaseMillis,
    Set<String> habits) {
  /** The defaults for a program that sends no greeting. */
  public static final Greeting NONE =
      new Greeting(
          Set.of("read", "write", "cas"),
          false,
          "strict-serializable",
          "",
          5_000,
          "",
          true,
          0,
          LeaseClaims.UNSTATED,
          Set.of());

  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final long START_MILLIS = 10_000;

  /** A cache, since a suite asks once per run. */
  private static final Map<List<String>, Greeting> ASKED = new ConcurrentHashMap<>();

  /** Empty if the line is not a greeting. */
  public static Optional<Greeting> parse(String line) {
    try {
      JsonNode json = MAPPER.readTree(line);
      if (json.has("id") || !json.path("operations").isArray()) {
        return Optional.empty();
      }
      return Optional.of(
          new Greeting(
              words(json.path("operations")),
              json.path("text").asBoolean(false),
              json.path("consistency").asString(NONE.consistency),
              json.path("log").asString(""),
              json.path("failoverMillis").asLong(NONE.failoverMillis),
              json.path("server").asString(""),
              json.path("keepsData").asBoolean(true),
              Math.clamp(json.path("largestValue").asLong(0), 0, Integer.MAX_VALUE),
              json.path("leaseMillis").asLong(NONE.leaseMillis),
              words(json.path("habits"))));
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }

  private static Set<String> words(JsonNode list) {
    Set<String> words = new TreeSet<>();
    list.forEach(each -> words.add(each.asString("")));
    return Collections.unmodifiableSet(words);
  }

  /** Gets a program's greeting by starting it with no input and an unusable address. */
  public static Greeting of(List<String> words) {
    return ASKED.computeIfAbsent(List.copyOf(words), Greeting::ask);
  }

  private static Greeting ask(List<String> words) {
    try {
      Process process =
          ClientProcess.builder("127.0.0.1:0", words)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try {
        process.getOutputStream().close();
        LineReader lines = new LineReader(process.getInputStream());
        return parse(
                BoundedCalls.call(
                    Machine.real(),
                    () -> Objects.requireNonNullElse(lines.next(), ""),
                    START_MILLIS))
            .orElse(NONE);
      } finally {
        ProcessTree.kill(process);
        process.destroyForcibly();
      }
    } catch (IOException _) {
      // The program's problem is reported at its first operation.
      return NONE;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return NONE;
    }
  }
}
