package dev.assay.lab.mutants;

import dev.assay.cluster.linux.Program;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.NoInputException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.lab.ResultFiles;
import dev.assay.report.text.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The version of Assay that is measured. It may be older or newer than this one, so only stable
 * fields of its files are read.
 *
 * @param unknownKeys the keys of the mutants' descriptions that this version would refuse
 */
public record MeasuredAssay(Path launcher, String label, String commit, List<String> unknownKeys) {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String OUTPUT = "output.txt";
  private static final int LONGEST_MESSAGE = 160;

  /** The keys that the mutants' descriptions use, but not every release knows. */
  private static final List<String> NEWER_KEYS =
      List.of("power-loss", "invariants", "actions", "vary", "snapshot-after");

  /** Indexed by exit code. */
  private static final List<String> VERDICTS = List.of("valid", "invalid", "unknown");

  /** The exit codes after SIGHUP, SIGINT and SIGTERM. */
  private static final Set<Integer> INTERRUPTED = Set.of(129, 130, 143);

  /** Inspects the clone that holds the launcher. */
  public static MeasuredAssay at(Path launcher, String label)
      throws IOException, InterruptedException {
    Path real = launcher.toRealPath();
    UsageException.refuse(
        !Files.isRegularFile(real) || !Files.isExecutable(real),
        "--assay needs an executable launcher, which " + launcher + " is not");
    JsonNode schema = json(real.resolveSibling("docs/schema/description.json"));
    List<String> unknown =
        NEWER_KEYS.stream()
            .filter(key -> !schema.path("properties").has(key))
            .filter(key -> !schema.at("/properties/claims/properties").has(key))
            .toList();
    return new MeasuredAssay(real, label, commitOf(String.valueOf(real.getParent())), unknown);
  }

  /** A plus sign marks uncommitted changes. */
  private static String commitOf(String clone) throws InterruptedException {
    try {
      String head = Program.run("", List.of("git", "-C", clone, "rev-parse", "--short=8", "HEAD"));
      List<String> diff = List.of("git", "-C", clone, "diff", "--stat", "HEAD", "--", ":!examples");
      return head.strip() + (Program.run("", diff).isEmpty() ? "" : "+");
    } catch (IOException noClone) {
      return "unknown";
    }
  }

  /** The description in a built mutant's folder, in a form that this version accepts. */
  Path description(Path built) throws IOException {
    Path file = built.resolve(MutantBuilder.DESCRIPTION);
    if (unknownKeys.isEmpty()) {
      return file;
    }
    // A key's value ends before the first line that is not indented further.
    String entry = "(?m)^( *)(" + String.join("|", unknownKeys) + "):.*\\R?(\\1 .*\\R?)*";
    Path copy = built.resolve("without-" + String.join("+", unknownKeys) + ".yaml");
    ResultFiles.write(copy, Files.readString(file).replaceAll(entry, ""));
    return copy;
  }

  /** Runs the row's command, with its files in {@code out}. Empty if it was interrupted. */
  Optional<MutantRow.Result> measure(
      Mutant mutant, MutantRow.Key key, Path description, Path out, BooleanSupplier cancelled)
      throws IOException, InterruptedException {
    RunFiles.empty(Files.createDirectories(out));
    List<String> words = new ArrayList<>(List.of(launcher.toString()));
    words.addAll(key.mode().arguments(mutant));
    words.addAll(List.of("--file", "" + description, "--seed", "" + key.seed(), "--out", "" + out));
    boolean explores = key.mode() == MeasurementMode.EXPLORE;
    // An alarm on an unmodified library must be analysed, so it is worth shrinking.
    BooleanSupplier found =
        () -> explores && !mutant.unmodified() && explored(out, 0).finds(mutant);
    Path output = out.resolve(OUTPUT);
    Stopwatch watch = new Stopwatch();
    BooleanSupplier stop = () -> cancelled.getAsBoolean() || found.getAsBoolean();
    int code = ChildProcess.run(new ProcessBuilder(words), output, key.mode().limit(mutant), stop);
    if (cancelled.getAsBoolean() || INTERRUPTED.contains(code)) {
      return Optional.empty();
    }
    long seconds = Math.round(watch.seconds());
    if ((code < 0 || code >= VERDICTS.size()) && !found.getAsBoolean()) {
      String why = message("Assay " + ChildProcess.failure(code, output));
      return Optional.of(new MutantRow.Result("error", seconds, List.of(), why));
    }
    MutantRow.Result result =
        explores ? explored(out, seconds) : ran(out, VERDICTS.get(code), seconds);
    if (result.outcome().equals("valid")) {
      byte[] kept = Files.readAllBytes(output);
      RunFiles.empty(out);
      Files.write(output, kept);
    }
    return Optional.of(result);
  }

  /** The command does one run for each workload of the description. */
  private static MutantRow.Result ran(Path out, String verdict, long seconds) throws IOException {
    List<JsonNode> runs;
    try (Stream<Path> files = Files.find(out, 4, (file, _) -> file.endsWith("verdict.json"))) {
      runs = files.sorted().map(MeasuredAssay::json).filter(has("verdict", verdict)).toList();
    }
    if (runs.isEmpty()) {
      return new MutantRow.Result("error", seconds, List.of(), "Assay wrote no verdict.json.");
    }
    List<JsonNode> violations =
        runs.stream()
            .flatMap(run -> run.path("guarantees").valueStream())
            .filter(has("verdict", "invalid"))
            .toList();
    return result(verdict, seconds, runs.getFirst(), violations);
  }

  /** The result of a search, which may still be running. */
  private static MutantRow.Result explored(Path out, long seconds) {
    JsonNode search;
    try (Stream<Path> folders = Files.list(out)) {
      Stream<Path> files = folders.map(each -> each.resolve("explore.json")).filter(Files::exists);
      search = files.findFirst().map(MeasuredAssay::json).orElseGet(JSON::missingNode);
    } catch (IOException unreadable) {
      throw NoInputException.of(out, unreadable);
    }
    if (!search.has("verdict")) {
      return new MutantRow.Result("error", seconds, List.of(), "Assay wrote no explore.json.");
    }
    List<JsonNode> findings = search.path("findings").valueStream().toList();
    return result(search.path("verdict").asString(), seconds, search, findings);
  }

  /** The message and a search's time are those of the first violation; deadlines come last. */
  private static MutantRow.Result result(
      String verdict, long seconds, JsonNode whole, List<JsonNode> violations) {
    JsonNode first =
        violations.stream()
            .min(Comparator.comparing(each -> MutantRow.Result.DEADLINES.contains(check(each))))
            .orElse(whole);
    return new MutantRow.Result(
        verdict,
        first.has("foundMillis") ? Math.round(first.path("foundMillis").asLong() / 1e3) : seconds,
        violations.stream().map(MeasuredAssay::check).distinct().sorted().toList(),
        message(first.path("reason").asString("")),
        message(first.path("source").asString("")));
  }

  private static String check(JsonNode violation) {
    return violation.path("name").asString("").split(":", 2)[0];
  }

  private static Predicate<JsonNode> has(String field, String value) {
    return node -> node.path(field).asString("").equals(value);
  }

  /** One short line, in which each absolute path is reduced to its last name. */
  private static String message(String text) {
    String line =
        TerminalText.line(text.replaceAll("\\s+", " "))
            .replaceAll("(?<![\\w.])/(?:[^ /]+/)+", "")
            .strip();
    return line.replaceFirst("^(.{" + LONGEST_MESSAGE + "}).+", "$1…");
  }

  private static JsonNode json(Path file) {
    try {
      return JSON.readTree(file);
    } catch (JacksonException unreadable) {
      return JSON.missingNode();
    }
  }
}
