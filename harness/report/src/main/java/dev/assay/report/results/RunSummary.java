package dev.assay.report.results;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.history.PlainWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A run's entry in a list, read from {@code run.json}, {@code verdict.json} and the two ends of its
 * history. The findings are empty if the run was not checked. It is {@code kept} unless its files
 * were pruned.
 */
public record RunSummary(
    Path folder, Standing standing, Setup setup, Findings findings, boolean kept) {
  /**
   * Unknown fields are skipped unbuilt: evidence and plans can dwarf the rest, and one list reads
   * hundreds of files. Missing fields are empty or 0.
   */
  static final JsonMapper JSON =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .changeDefaultNullHandling(
              _ -> JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.AS_EMPTY))
          .build();

  /** A run's verdict, or why it has none. */
  public enum Standing {
    INVALID("invalid", "✕"),
    UNKNOWN("unknown", "?"),
    VALID("valid", "✓"),
    RUNNING("running", "▶"),
    OPEN("no verdict", "…"),
    UNREADABLE("unreadable", "!");

    private final String word;
    private final String mark;

    Standing(String word, String mark) {
      this.word = word;
      this.mark = mark;
    }

    public String word() {
      return word;
    }

    /** An unrecognized verdict is unreadable. */
    static Standing of(String verdict) {
      return Stream.of(VALID, INVALID, UNKNOWN)
          .filter(it -> it.word.equals(verdict))
          .findAny()
          .orElse(UNREADABLE);
    }

    String mark() {
      return mark;
    }

    /** The CSS class for its colours. */
    String tone() {
      return checked() ? word : "waived";
    }

    boolean checked() {
      return this == VALID || this == INVALID || this == UNKNOWN;
    }
  }

  /**
   * A run's settings. {@code started} is an ISO 8601 instant; {@code faultWords} are the faults as
   * the user named them, {@code faults} the kinds with groups expanded.
   */
  public record Setup(
      String started,
      String system,
      String cluster,
      long nodes,
      String workload,
      List<String> faultWords,
      List<String> faults,
      long concurrency,
      long timeLimitMillis,
      long seed,
      String bug,
      Map<String, String> settings,
      Map<String, String> versions) {}

  /**
   * A run's results: each guarantee's verdict by name, and the violated ones' anomalies. The {@code
   * headline} is empty without a violation. The {@code ok} operations took {@code millis}.
   */
  public record Findings(
      String reason,
      String headline,
      Map<String, String> guarantees,
      List<String> anomalies,
      long ok,
      long millis,
      long leaders) {}

  /** The number of ok operations per second of the time that the clients had. */
  public double okPerSecond() {
    return findings.millis() == 0 ? 0 : findings.ok() * 1e3 / findings.millis();
  }

  /**
   * Reads a run's files; a run without a verdict gets the standing {@code unchecked}.
   *
   * @throws IOException if a file is unreadable; the message says which and why
   */
  static RunSummary read(Path folder, Standing unchecked) throws IOException {
    Setup setup = parse(folder.resolve("run.json"), Setup.class);
    Path verdict = folder.resolve("verdict.json");
    if (!Files.exists(verdict)) {
      return new RunSummary(
          folder, unchecked, setup, new Findings("", "", Map.of(), List.of(), 0, 0, 0), true);
    }
    VerdictFile json = parse(verdict, VerdictFile.class);
    Standing standing = Standing.of(json.verdict());
    if (standing == Standing.UNREADABLE) {
      throw new IOException(verdict + ": the file has no verdict");
    }
    long millis = RunLength.millis(folder.resolve("history.jsonl")).orElse(setup.timeLimitMillis());
    return new RunSummary(folder, standing, setup, findings(json, millis), true);
  }

  static RunSummary unreadable(Path folder, String why) {
    Findings reason = new Findings(why, "", Map.of(), List.of(), 0, 0, 0);
    return new RunSummary(
        folder, Standing.UNREADABLE, JSON.readValue("{}", Setup.class), reason, true);
  }

  /** The fields of {@code verdict.json} that a list shows. */
  record VerdictFile(
      String verdict,
      String reason,
      List<Checked> guarantees,
      Map<String, Long> operations,
      long leaders) {
    record Checked(String name, String verdict, String anomaly, @Nullable String reason) {
      String shownVerdict() {
        return verdict.equals(Verdict.VALID.word()) && reason != null
            ? Guarantee.valid(name, reason, Map.of()).shownVerdict()
            : verdict;
      }
    }
  }

  private static Findings findings(VerdictFile json, long millis) {
    Map<String, String> guarantees = new TreeMap<>();
    Set<String> anomalies = new LinkedHashSet<>();
    for (VerdictFile.Checked guarantee : json.guarantees()) {
      // Each failed assertion is a result of the same guarantee.
      guarantees.merge(
          guarantee.name(),
          guarantee.shownVerdict(),
          (one, next) -> one.equals("invalid") ? one : next);
      anomalies.add(guarantee.anomaly());
    }
    anomalies.remove("");
    long ok = json.operations().getOrDefault("ok", 0L);
    String headline =
        json.guarantees().stream()
            .filter(it -> it.verdict().equals("invalid"))
            .max(Comparator.comparing(it -> json.reason().equals(it.reason())))
            .map(it -> PlainWords.of(it.name(), it.anomaly()))
            .orElse("");
    return new Findings(
        json.reason(), headline, guarantees, List.copyOf(anomalies), ok, millis, json.leaders());
  }

  /** Reads the fields of a file that a record has; an exception names the file and the reason. */
  static <T> T parse(Path file, Class<T> type) throws IOException {
    try (JsonParser parser = JSON.createParser(Files.readAllBytes(file))) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new IOException(file + ": not a JSON object");
      }
      return JSON.readValue(parser, type);
    } catch (DatabindException e) {
      throw new IOException(file + ": a field has the wrong type: " + e.getOriginalMessage(), e);
    } catch (JacksonException e) {
      throw new IOException(file + ": not JSON: " + e.getOriginalMessage(), e);
    }
  }
}
