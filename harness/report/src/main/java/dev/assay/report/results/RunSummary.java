package dev.assay.report.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * The entry of a run in a list of runs, read from {@code run.json} and {@code verdict.json} alone.
 *
 * @param folder of the run, as it was found
 * @param standing its verdict, or why it has none
 * @param setup what was chosen
 * @param findings what came of it; nothing when it was not judged
 */
public record RunSummary(Path folder, Standing standing, Setup setup, Findings findings) {
  private static final Set<String> NOT_LISTED =
      Set.of("plan", "story", "evidence", "details", "leadersSeen", "operationsByKind");

  /** How it stands with a run. */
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

    /** The class of its colours in the style sheet. */
    String tone() {
      return judged() ? word : "waived";
    }

    boolean judged() {
      return this == VALID || this == INVALID || this == UNKNOWN;
    }
  }

  /**
   * What was chosen.
   *
   * @param started when, as an ISO 8601 instant
   * @param faultWords the faults as the user named them
   * @param faults the kinds, groups expanded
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
   * What came of it.
   *
   * @param guarantees the verdict's word of each promise, by name
   * @param anomalies of the promises that were broken
   */
  public record Findings(
      String reason,
      Map<String, String> guarantees,
      List<String> anomalies,
      long ok,
      long leaders) {}

  /** Operations that ended ok, for each second that clients were to work. */
  public double okPerSecond() {
    return setup.timeLimitMillis() == 0 ? 0 : findings.ok() * 1e3 / setup.timeLimitMillis();
  }

  /**
   * Reads a run's files.
   *
   * @param unjudged what a run without a verdict is
   * @throws IOException when they cannot be read; says which and why
   */
  static RunSummary read(Path folder, Standing unjudged) throws IOException {
    Setup setup = setup(LeanJson.read(folder.resolve("run.json"), NOT_LISTED));
    Path verdict = folder.resolve("verdict.json");
    if (!Files.exists(verdict)) {
      return new RunSummary(folder, unjudged, setup, findings(LeanJson.EMPTY));
    }
    LeanJson json = LeanJson.read(verdict, NOT_LISTED);
    Standing standing =
        switch (json.text("verdict")) {
          case "valid" -> Standing.VALID;
          case "invalid" -> Standing.INVALID;
          case "unknown" -> Standing.UNKNOWN;
          default -> throw new IOException(verdict + ": no verdict in it");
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
    for (LeanJson guarantee : json.list("guarantees")) {
      guarantees.put(guarantee.text("name"), guarantee.text("verdict"));
    }
    return new Findings(
        json.text("reason"),
        guarantees,
        json.list("guarantees").stream()
            .map(guarantee -> guarantee.text("anomaly"))
            .filter(anomaly -> !anomaly.isEmpty())
            .distinct()
            .toList(),
        json.inner("operations").number("ok"),
        json.number("leaders"));
  }

  /**
   * The object in a JSON file, without the fields that are not wanted: evidence and plans may be
   * much longer than all else, and hundreds of files are read for one list.
   */
  record LeanJson(JsonNode fields) {
    private static final JsonMapper JSON = new JsonMapper();
    static final LeanJson EMPTY = new LeanJson(JSON.createObjectNode());

    /**
     * Reads a file.
     *
     * @param leftOut names of fields that are skipped, at any depth
     * @throws IOException when it cannot be read or is not one JSON object; says what is wrong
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

    /** A text; empty when there is none. */
    String text(String name) {
      return fields.path(name).stringValue("");
    }

    /** A whole number; 0 when there is none. */
    long number(String name) {
      return fields.path(name).asLong(0);
    }

    boolean isTrue(String name) {
      return fields.path(name).booleanValue(false);
    }

    /** The texts of a list; empty when there is none. */
    List<String> texts(String name) {
      return fields.path(name).valueStream().map(text -> text.stringValue("")).toList();
    }

    /** The object of that name; an empty one when there is none. */
    LeanJson inner(String name) {
      return new LeanJson(fields.path(name));
    }

    /** The objects of a list; empty when there is none. */
    List<LeanJson> list(String name) {
      return fields.path(name).valueStream().map(LeanJson::new).toList();
    }

    /** The texts of an object, by name. */
    Map<String, String> pairs(String name) {
      Map<String, String> pairs = new TreeMap<>();
      fields.path(name).forEachEntry((key, value) -> pairs.put(key, value.asString("")));
      return pairs;
    }
  }
}
