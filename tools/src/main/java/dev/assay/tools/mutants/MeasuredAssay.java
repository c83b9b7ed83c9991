package dev.assay.tools.mutants;

import dev.assay.batch.ResultFiles;
import dev.assay.cluster.linux.Program;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.NoInputException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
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
import tools.jackson.databind.node.ObjectNode;

/**
 * The version of Assay that is measured. It may be older or newer than this one, so only stable
 * fields of its files are read.
 *
 * @param unknownKeys the keys of the mutants' descriptions that this version would refuse
 */
public record MeasuredAssay(Path launcher, String label, String commit, List<String> unknownKeys) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** Under this label, a build searches only with uniformly random faults, as a baseline. */
  static final String UNIFORM = "uniform";

  static final String OUTPUT = "output.txt";
  private static final int LONGEST_MESSAGE = 160;

  /** The keys that the mutants' descriptions use, but not every release knows. */
  private static final List<String> NEWER_KEYS =
      List.of("power-loss", "invariants", "actions", "vary", "snapshot-after", "catches-up");

  /** Indexed by exit code. */
  private static final List<String> VERDICTS = List.of("valid", "invalid", "unknown");

  /** The exit codes after SIGHUP, SIGINT and SIGTERM. */
  static final Set<Integer> INTERRUPTED = Set.of(129, 130, 143);

  /** Inspects the clone that holds the launcher. */
  public static MeasuredAssay at(Path launcher, String label)
      throws IOException, InterruptedException {
    Path real = launcher.toRealPath();
    UsageException.refuse(
        !Files.isRegularFile(real) || !Files.isExecutable(real),
        "--assay needs an executable launcher, which " + launcher + " is not");
    JsonNode schema = json(real.resolveSibling("docs/schema/description.json"));
    List<String> unknown =
        NEWER_KEYS.stream().filter(key -> schema.findValue(key) == null).toList();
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
    // A key's value ends before the first line that is not indented further.
    String entry = "(?m)^( *)(" + String.join("|", unknownKeys) + "):.*\\R?(\\1 .*\\R?)*";
    String text = NoInputException.unlessRead(file, () -> Files.readString(file));
    String known = unknownKeys.isEmpty() ? text : text.replaceAll(entry, "");
    if (known.equals(text)) {
      return file;
    }
    Path copy = built.resolve("without-" + String.join("+", unknownKeys) + ".yaml");
    ResultFiles.write(copy, known);
    return copy;
  }

  /** Runs the row's command, with its files in {@code out}. Empty if it was interrupted. */
  Optional<MutantRow.Result> measure(
      Mutant mutant, MutantRow.Key key, Path description, Path out, BooleanSupplier cancelled)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(key.mode().arguments(mutant));
    words.addAll(mutant.options());
    words.addAll(List.of("--file", "" + description, "--seed", "" + key.seed()));
    return measure(mutant, key.mode(), words, out, cancelled);
  }

  /** Repeats a run of the correct server with the mutant's bug. Empty if it was interrupted. */
  Optional<MutantRow.Result> replay(
      Mutant mutant, Path runJson, Path description, Path out, BooleanSupplier cancelled)
      throws IOException, InterruptedException {
    if (!(json(runJson) instanceof ObjectNode run)) {
      throw new NoInputException("cannot read " + runJson + ": measure it --again", null);
    }
    run.put("file", description.toAbsolutePath().toString());
    if (!mutant.library().setting().isEmpty()) {
      run.withObjectProperty("settings").put(mutant.library().setting(), mutant.name());
    }
    Path changed = Files.createDirectories(out).resolve("run.json");
    ResultFiles.write(changed, run.toString());
    List<String> words = List.of("run", "--replay", "" + changed);
    return measure(mutant, MeasurementMode.RUN, words, out.resolve("replay"), cancelled);
  }

  /** The command with these arguments, and with its files in the emptied folder {@code out}. */
  ProcessBuilder command(List<String> arguments, Path out) throws IOException {
    RunFiles.empty(Files.createDirectories(out));
    List<String> words = new ArrayList<>(List.of(launcher.toString()));
    words.addAll(arguments);
    words.addAll(List.of("--out", "" + out));
    ProcessBuilder command = new ProcessBuilder(words);
    command.environment().put("ASSAY_UNIFORM_BASELINE", "" + label.equals(UNIFORM));
    return command;
  }

  private Optional<MutantRow.Result> measure(
      Mutant mutant,
      MeasurementMode mode,
      List<String> arguments,
      Path out,
      BooleanSupplier cancelled)
      throws IOException, InterruptedException {
    ProcessBuilder command = command(arguments, out);
    boolean explores = mode == MeasurementMode.EXPLORE;
    // An alarm on an unmodified library must be analysed, so it is worth shrinking.
    BooleanSupplier found =
        () -> explores && !mutant.unmodified() && explored(out, 0).finds(mutant);
    Path output = out.resolve(OUTPUT);
    Stopwatch watch = new Stopwatch();
    BooleanSupplier stop = () -> cancelled.getAsBoolean() || found.getAsBoolean();
    int code = ChildProcess.run(command, output, mode.limit(mutant), stop);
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
