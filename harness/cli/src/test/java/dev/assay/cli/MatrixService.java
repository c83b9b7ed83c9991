package dev.assay.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The service in {@code src/test/resources/matrix}, and Assay's commands on it, on virtual time.
 */
final class MatrixService implements AutoCloseable {
  static final long SEED = Long.getLong("assay.seed", 5);
  static final Path SOURCES =
      SourceTree.ofProject().root().resolve("harness/cli/src/test/resources/matrix");

  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String DESCRIPTION = "assay.yaml";

  /** A budget would make results depend on the machine, and counts from the start of the JVM. */
  private static final String NO_BUDGET = "--time-budget=12h ";

  private final Path folder;
  private final Queue<WarmAssay> idle = new ConcurrentLinkedQueue<>();

  /**
   * A command that has ended.
   *
   * @param out the folder of its results
   * @param text the command and its output
   */
  record Result(int exitCode, Path out, String text) {
    /** The folders of its runs, except those of a search. */
    List<Path> runs() {
      return children(out)
          .flatMap(MatrixService::children)
          .filter(it -> Files.exists(it.resolve("run.json")))
          .toList();
    }

    /** The folder of its only run. */
    Path run() {
      assertThat(runs()).as(text).hasSize(1);
      return runs().getFirst();
    }

    JsonNode json(String name) {
      return JSON.readTree(run().resolve(name));
    }

    /** The guarantees of all its runs. */
    List<JsonNode> guarantees() {
      return runs().stream()
          .flatMap(run -> read(run.resolve("verdict.json")).path("guarantees").valueStream())
          .toList();
    }

    /** Those that are violated, as {@code guarantee: anomaly}. */
    List<String> violations() {
      return guarantees().stream()
          .filter(it -> it.path("verdict").asString().equals("invalid"))
          .map(it -> it.path("name").asString() + ": " + it.path("anomaly").asString())
          .toList();
    }

    JsonNode suiteJson() {
      return children(out)
          .map(it -> it.resolve("suite.json"))
          .filter(Files::exists)
          .map(JSON::readTree)
          .findAny()
          .orElseThrow();
    }

    /** The folder of its search, once that has begun. */
    Path search() {
      return children(out)
          .filter(it -> Files.exists(it.resolve("trials.jsonl")))
          .findAny()
          .orElse(out);
    }

    /** The lines of a search's journal. */
    List<JsonNode> trials() throws IOException {
      Path journal = search().resolve("trials.jsonl");
      String lines = Files.exists(journal) ? Files.readString(journal, ISO_8859_1) : "";
      return lines
          .substring(0, lines.lastIndexOf('\n') + 1)
          .lines()
          .skip(1)
          .map(JSON::readTree)
          .toList();
    }
  }

  /** A missing node if a running command has deleted the file, or has yet to finish it. */
  static JsonNode read(Path file) {
    try {
      return JSON.readTree(file);
    } catch (JacksonException _) {
      return JSON.missingNode();
    }
  }

  /** Empty for a file, or for a folder that a running command has deleted. */
  private static Stream<Path> children(Path parent) {
    return Stream.ofNullable(parent.toFile().list()).flatMap(Stream::of).map(parent::resolve);
  }

  /** Looks at the files of a running command, which is interrupted if this returns true. */
  interface Enough {
    boolean test(Result sofar) throws IOException;
  }

  /** Compiles the service into a folder, which also receives all results. */
  MatrixService(Path folder) throws IOException, InterruptedException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("cc"), "cc is not installed");
    this.folder = folder;
    System.out.println("The matrix uses -Dassay.seed=" + SEED);
    String build = "cc -O1 -static -o \"$0/service\" \"$1\"/*.c";
    var _ = Program.run("", List.of("sh", "-c", build, folder.toString(), SOURCES.toString()));
  }

  /**
   * The cases whose names contain the pattern {@code assay.only}, or else every third one. Which
   * third depends on the date, so three nightly runs have all.
   */
  static <T> List<T> selected(List<T> cases) {
    String only = System.getProperty("assay.only");
    if (only != null) {
      Pattern pattern = Pattern.compile(only);
      return cases.stream().filter(it -> pattern.matcher(it.toString()).find()).toList();
    }
    long day = LocalDate.now(ZoneOffset.UTC).toEpochDay();
    // The cases of one mistake are adjacent, so each mistake meets one command, and not all the
    // same.
    return IntStream.range(0, cases.size())
        .filter(at -> (at + at / 3 + day) % 3 == 0)
        .mapToObj(cases::get)
        .toList();
  }

  /** A seeded choice of the cases. */
  static <T> List<T> sample(List<T> cases, int size) {
    List<T> shuffled = new ArrayList<>(cases);
    Collections.shuffle(shuffled, new Random(SEED));
    return shuffled.subList(0, size);
  }

  /** Executes {@code run}. {@code more} is appended to the description. */
  Result run(String options, String more) throws Exception {
    return execute(words("run " + options, more), _ -> false);
  }

  /** Runs a suite to its end, or else until it has done {@code enough}. */
  Result suite(String options, Enough enough) throws Exception {
    return execute(words("suite --parallel 1 " + NO_BUDGET + options, ""), enough);
  }

  /** Searches until it has done {@code enough}. */
  Result explore(String options, String more, Enough enough) throws Exception {
    return execute(words("explore --verbose --parallel 1 " + NO_BUDGET + options, more), enough);
  }

  Result replay(Result earlier) throws Exception {
    return execute(List.of("run", "--replay", earlier.run().toString()), _ -> false);
  }

  /** Ends once the smallest run is stored, since explaining that takes several times as long. */
  Result shrink(Result earlier) throws Exception {
    return execute(
        List.of("shrink", NO_BUDGET.strip(), earlier.run().toString()), it -> !it.runs().isEmpty());
  }

  private List<String> words(String command, String more) throws IOException {
    // Assay takes checksums of a description's folder, so that has no results.
    Path home = Files.createTempDirectory(folder, "service");
    Files.createLink(home.resolve("service"), folder.resolve("service"));
    Path plain = Files.copy(SOURCES.resolve(DESCRIPTION), home.resolve("plain.yaml"));
    Path file = Files.writeString(home.resolve(DESCRIPTION), Files.readString(plain) + more);
    List<String> words = new ArrayList<>(List.of(command.strip().split(" +", -1)));
    words.addAll(List.of("--file", file.toString(), "--seed", Long.toString(SEED)));
    words.addAll(List.of("--cluster", "virtual", "--start-date", "2026-01-01"));
    return words;
  }

  private Result execute(List<String> command, Enough enough) throws Exception {
    Path out = Files.createTempDirectory(folder, "results");
    List<String> words =
        Stream.concat(command.stream(), Stream.of("--out", out.toString())).toList();
    WarmAssay waiting = idle.poll();
    WarmAssay assay = waiting == null ? new WarmAssay(folder) : waiting;
    try {
      AssayProcess ended = assay.execute(words, () -> enough.test(new Result(0, out, "")));
      idle.add(assay);
      return new Result(
          ended.exitCode(), out, "assay " + String.join(" ", words) + "\n" + ended.out());
    } catch (Exception | AssertionError broken) {
      assay.close();
      throw broken;
    }
  }

  @Override
  public void close() {
    idle.forEach(WarmAssay::close);
  }
}
