package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The files of runs, suites and hunts, and the fields of all JSON, from the commands themselves: in
 * the simulator, with a bug that shows at once, so that there is something to tell.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OutputPromisesTest {
  private static final String BUG = "reply-before-commit";

  private final PromiseBook book = new PromiseBook("outputs");
  private final Outputs outputs = new Outputs();
  private Path results = Path.of("");

  @BeforeAll
  void writeAll(@TempDir Path folder) throws Exception {
    results = folder;
    runs();
    suite();
    checks();
    outputs.addJson("bugs list --json", AssayCall.of("bugs", "list", "--json").out());
    outputs.addJson("list --json", AssayCall.of("list", "models", "--json").out());
    outputs.addJson("bugs hunt --json", call(0, "bugs", "hunt", BUG, "--seed", "1"));
    outputs.addFolder("hunt", Outputs.newest(results, "hunt-"));
    String[] bench = {"bench", "runner", "--seconds", "1", "--rounds", "1", "--json"};
    outputs.addJson("bench --json", AssayCall.of(bench).out());
    String[] ring = {"ring", "--ensembles", "a,b", "--join", "c", "--path", "/a", "--json"};
    outputs.addJson("ring --json", AssayCall.of(ring).out());
    String[] measure = {"ring", "measure", "--sets", "1", "--paths", "100", "--json"};
    outputs.addJson("ring measure --json", AssayCall.of(measure).out());
    for (String schema : List.of("history-line", "run", "verdict")) {
      outputs.addSchema(Path.of("../../docs/schema", schema + ".json"));
    }
  }

  private void runs() throws Exception {
    String[] run = {"run", "--cluster", "sim", "--rate", "100"};
    outputs.addJson("run --json", violation(run));
    String first = results.resolve("latest").toRealPath().toString();
    outputs.addFolder("run", Path.of(first));
    violation("run", "--cluster", "sim", "--rate", "100", "--faults", "none");
    String second = results.resolve("latest").toRealPath().toString();
    String[] compare = {"compare", first, second, "--json", "--out", first + "/compared"};
    outputs.addJson("compare --json", AssayCall.of(compare).out());
    outputs.addJson("shrink --json", call(1, "shrink", second, "--time-budget", "2s"));
    String[] simulate = {"simulate", "--seeds", "2", "--workload", "set", "--bug", BUG};
    outputs.addJson("simulate --json", call(1, simulate));
  }

  private void suite() throws Exception {
    Path waivers =
        Files.writeString(
            results.resolve("waivers"),
            """
            register | * | linearizable | * | 2020-01-01 | it is over
            set | * | durable | * | 9999-12-31 | nobody needs it
            """);
    String[] suite = {"suite", "--cluster", "sim", "--seeds", "1", "--waivers", waivers.toString()};
    outputs.addJson("suite --json", violation(suite));
    outputs.addFolder("suite", Outputs.newest(results, "suite-"));
    outputs.addJson("failed-seeds.json", Files.readString(results.resolve("failed-seeds.json")));
  }

  private void checks() throws Exception {
    Path bad = Files.writeString(results.resolve("bad.jsonl"), Histories.STALE_READ);
    String[] check = {"check", "--model", "register", "--json", bad.toString()};
    outputs.addJson("check --json", AssayCall.of(check).out());
    Path good = Files.writeString(results.resolve("good.jsonl"), Histories.GOOD);
    String order = results.resolve("order.jsonl").toString();
    String[] explain = {"check", "--model", "register", "--witness", order, good.toString()};
    assertThat(AssayCall.of(explain).exitCode()).isZero();
    outputs.addJson("check --witness", Files.readString(Path.of(order)));
  }

  private String violation(String... command) throws Exception {
    String[] broken = {"--workload", "register", "--bug", BUG, "--seed", "2", "--time-limit", "3s"};
    return call(1, Stream.of(command, broken).flatMap(Stream::of).toArray(String[]::new));
  }

  private String call(int exitCode, String... command) throws Exception {
    List<String> more = List.of("--json", "--out", results.toString());
    AssayCall call =
        AssayCall.of(Stream.concat(Stream.of(command), more.stream()).toArray(String[]::new));
    assertThat(call.exitCode()).as(String.join(" ", command)).isEqualTo(exitCode);
    return call.out();
  }

  @Test
  void programsFindAllFieldsAndFilesOfARelease() throws IOException {
    book.requireKept(outputs.promises().toList());
  }

  @Test
  void newFieldsAndFilesAreRecorded() throws IOException {
    book.requireRecorded(outputs.promises().toList());
  }
}
