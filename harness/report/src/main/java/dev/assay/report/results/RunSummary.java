package dev.assay.report.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.filter.FilteringParserDelegate;
import tools.jackson.core.filter.TokenFilter;
import tools.jackson.core.filter.TokenFilter.Inclusion;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A run's entry in a list, read from {@code run.json} and {@code verdict.json} alone. The findings
 * are empty if the run was not checked.
 */
public record RunSummary(Path folder, Standing standing, Setup setup, Findings findings) {
  private static final Set<String> NOT_LISTED =
      Set.of("plan", "story", "evidence", "details", "leadersSeen", "operationsByKind");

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

  /** A run's results: each guarantee's verdict by name, and the violated ones' anomalies. */
  public record Findings(
      String reason,
      Map<String, String> guarantees,
      List<String> anomalies,
      long ok,
      long leaders) {}

  /** The number of ok operations per second of the time limit. */
  public double okPerSecond() {
    return setup.timeLimitMillis() == 0 ? 0 : findings.ok() * 1e3 / setup.timeLimitMillis();
  }

  /**
   * Reads a run's files; a run without a verdict gets the standing {@code unchecked}.
   *
   * @throws IOException if a file is unreadable; the message says which and why
   */
  static RunSummary read(Path folder, Standing unchecked) throws IOException {
    Setup setup = setup(LeanJson.read(folder.resolve("run.json"), NOT_LISTED));
    Path verdict = folder.resolve("verdict.json");
    if (!Files.exists(verdict)) {
      return new RunSummary(folder, unchecked, setup, findings(LeanJson.EMPTY));
    }
    LeanJson json = LeanJson.read(verdict, NOT_LISTED);
    Standing standing =
        switch (json.text("verdict")) {
          case "valid" -> Standing.VALID;
          case "invalid" -> Standing.INVALID;
          case "unknown" -> Standing.UNKNOWN;
          default -> throw new IOException(verdict + ": the file has no verdict");
        };
    return new RunSummary(folder, standing, setup, findings(json));
  }

  static RunSummary unreadable(Path folder, String why) {
    Findings reason = new Findings(why, Map.of(), List.of(), 0, 0);
    return new RunSummary(folder, Standing.UNREADABLE, setup(LeanJson.EMPTY), reason);
  }

  private static Setup setup(LeanJson json) {
    return new Setup(
        json.text("started"),
        json.text("system"),
        json.text("cluster"),
        json.number("nodes"),
        json.text("workload"),
        json.texts("faultWords"),
        json.texts("faults"),
        json.number("concurrency"),
        json.number("timeLimitMillis"),
        json.number("seed"),
        json.text("bug"),
        json.pairs("settings"),
        json.pairs("versions"));
  }

  private static Findings findings(LeanJson json) {
    Map<String, String> guarantees = new TreeMap<>();
    Set<String> anomalies = new LinkedHashSet<>();
    for (LeanJson guarantee : json.list("guarantees")) {
      guarantees.put(guarantee.text("name"), guarantee.text("verdict"));
      anomalies.add(guarantee.text("anomaly"));
    }
    anomalies.remove("");
    long ok = json.fields().path("operations").path("ok").asLong(0);
    return new Findings(
        json.text("reason"), guarantees, List.copyOf(anomalies), ok, json.number("leaders"));
  }

  /**
   * A JSON file's object without unwanted fields: evidence and plans can dwarf the rest, and one
   * list reads hundreds of files.
   */
  record LeanJson(JsonNode fields) {
    private static final JsonMapper JSON = new JsonMapper();
    static final LeanJson EMPTY = new LeanJson(JSON.createObjectNode());

    /**
     * Reads a file, skipping the fields named in {@code leftOut} at any depth.
     *
     * @throws IOException if it is unreadable or not a JSON object; the message says why
     */
    static LeanJson read(Path file, Set<String> leftOut) throws IOException {
      TokenFilter wanted =
          new TokenFilter() {
            @Override
            public @Nullable TokenFilter includeProperty(String name) {
              return leftOut.contains(name) ? null : this;
            }
          };
      byte[] bytes = Files.readAllBytes(file);
      try (JsonParser parser =
          new FilteringParserDelegate(
              JSON.createParser(bytes), wanted, Inclusion.INCLUDE_ALL_AND_PATH, true)) {
        if (JSON.readTree(parser) instanceof ObjectNode object) {
          return new LeanJson(object);
        }
        throw new IOException(file + ": not a JSON object");
      } catch (JacksonException e) {
        throw new IOException(file + ": not JSON: " + e.getOriginalMessage(), e);
      }
    }

    /** A string field; empty if absent. */
    String text(String name) {
      return fields.path(name).stringValue("");
    }

    /** An integer field; 0 if absent. */
    long number(String name) {
      return fields.path(name).asLong(0);
    }

    boolean isTrue(String name) {
      return fields.path(name).booleanValue(false);
    }

    /** A list of strings; empty if absent. */
    List<String> texts(String name) {
      return fields.path(name).valueStream().map(text -> text.stringValue("")).toList();
    }

    /** A list of objects; empty if absent. */
    List<LeanJson> list(String name) {
      return fields.path(name).valueStream().map(LeanJson::new).toList();
    }

    /** An object's fields as strings, by name. */
    Map<String, String> pairs(String name) {
      Map<String, String> pairs = new TreeMap<>();
      fields.path(name).forEachEntry((key, value) -> pairs.put(key, value.asString("")));
      return pairs;
    }
  }
}
