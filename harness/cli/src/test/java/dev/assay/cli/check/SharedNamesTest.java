package dev.assay.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.cli.compatibility.AssayCall;
import dev.assay.generate.GeneratedModel;
import dev.assay.generate.GeneratedWorkload;
import dev.assay.generate.HistoryGenerator;
import dev.assay.generate.HistorySettings;
import dev.assay.workloads.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A name that is both a model and a workload selects the same check under either option. */
final class SharedNamesTest {
  private static final String RUN =
      """
      {"index":0,"type":"event","process":"nemesis","f":"run",\
      "value":{"workload":"%s","consistency":"serializable"}}
      """;

  @TempDir private Path folder;

  static List<String> shared() {
    return CheckRegistry.names(check -> check.isModel() && check.isWorkload());
  }

  /** The first guarantee, which is that of the data. */
  private static JsonNode checked(Path file, String options) throws Exception {
    return output(file, options).requiredAt("/guarantees/0");
  }

  private static JsonNode output(Path file, String options) throws Exception {
    List<String> words = new ArrayList<>(List.of("check", "--json", file.toString()));
    words.addAll(List.of(options.split(" ")));
    return new JsonMapper().readTree(AssayCall.of(words.toArray(String[]::new)).out());
  }

  private Path generated(String subject, String plant, String file) throws Exception {
    Path path = Files.createTempDirectory(folder, "").resolve(file);
    List<String> words = new ArrayList<>(List.of(("generate " + subject).split(" ")));
    words.addAll(List.of(path.toString(), "--operations", "30", "--seed", "1"));
    words.addAll(plant.isEmpty() ? List.of() : List.of("--plant", plant));
    assertThat(AssayCall.of(words.toArray(String[]::new)).exitCode()).isZero();
    return path;
  }

  @ParameterizedTest
  @MethodSource("shared")
  @Tag("slow")
  void bothOptionsAgreeOnEveryAnomalyInRunsAndInOtherHistories(String name) throws Exception {
    agree(name, name, GeneratedModel.of(name).orElseThrow().plants().keySet(), "h.edn");
    for (GeneratedWorkload run : GeneratedWorkload.of(name).stream().toList()) {
      agree(name, "--workload " + name, run.plants().keySet(), "h.jsonl");
    }
  }

  private void agree(String name, String subject, Set<String> plants, String file)
      throws Exception {
    Set<String> verdicts = new HashSet<>();
    for (String plant : Stream.concat(Stream.of(""), plants.stream()).toList()) {
      Path history = generated(subject, plant, file);
      JsonNode ofModel = checked(history, "--model " + name);
      assertThat(checked(history, "--workload " + name)).as(plant).isEqualTo(ofModel);
      verdicts.add(ofModel.path("verdict").asString());
    }
    assertThat(verdicts).contains("valid", "invalid");
  }

  @ParameterizedTest
  @CsvSource({
    "--model set-full, valid",
    "--workload set-full, valid",
    "--model set-full --rules workload, invalid"
  })
  void outsideARunADuplicateIsOnlyCountedByDefault(String options, String verdict)
      throws Exception {
    String history =
        """
        {:process 0 :type :invoke :f :add :value 1}
        {:process 0 :type :ok :f :add :value 1}
        {:process 0 :type :invoke :f :read :value nil}
        {:process 0 :type :ok :f :read :value [1 1]}
        """;
    Path file = Files.writeString(folder.resolve("h.edn"), history);
    assertThat(checked(file, options).path("verdict").asString()).isEqualTo(verdict);
  }

  @Test
  void aRunCanStillBeCheckedByTheRulesOfTheModel() throws Exception {
    Path run = generated("--workload set", "", "h.jsonl");
    assertThat(checked(run, "--model set").path("name").asString()).isEqualTo("durable");
    assertThat(checked(run, "--model set --rules model").path("name").asString())
        .isEqualTo("linearizable");
  }

  @ParameterizedTest
  @CsvSource({
    "--workload set, --model set, --rules workload",
    "--workload set, --model set --follow, --rules workload",
    "--workload set, --workload set, ''",
    "--workload set, --model set --rules workload, ''",
    "set, --workload set, --rules model",
    "set, --model set, ''"
  })
  void rulesThatTheOptionDoesNotSuggestAreReported(String subject, String options, String rules)
      throws Exception {
    JsonNode output = output(generated(subject, "", "h.jsonl"), options);
    assertThat(output.path("assumed").asString("").replaceAll(",.*", "")).isEqualTo(rules);
  }

  @Test
  void anEndEventOrARunOfAnotherWorkloadKeepsTheRulesOfTheModel() throws Exception {
    String operations =
        """
        {"index":1,"type":"invoke","process":0,"f":"add","value":2}
        {"index":2,"type":"ok","process":0,"f":"add","value":2}
        {"index":3,"type":"invoke","process":0,"f":"read"}
        {"index":4,"type":"ok","process":0,"f":"read","value":2}
        {"index":5,"type":"event","process":"nemesis","f":"end"}
        """;
    String note = "{\"index\":0,\"type\":\"event\",\"process\":\"nemesis\",\"f\":\"note\"}\n";
    for (String start : List.of(note, RUN.formatted("mine"))) {
      Path file = Files.writeString(folder.resolve("h.jsonl"), start + operations);
      assertThat(checked(file, "--model counter").path("verdict").asString()).isEqualTo("valid");
    }
  }

  @Test
  void theConsistencyThatARunClaimsIsReported() throws Exception {
    Files.writeString(folder.resolve("history.jsonl"), RUN.formatted("list-append"));
    assertThat(output(folder, "--model list-append").path("assumed").asString())
        .startsWith("--consistency serializable");
  }

  @Test
  void everyRegisteredAndGeneratedWorkloadIsBuiltIn() {
    assertThat(Workloads.all()).containsAll(WorkloadCheckers.names());
    assertThat(Workloads.builtIn()).allSatisfy(each -> assertThat(each.checkers()).isNotEmpty());
    for (GeneratedWorkload each : GeneratedWorkload.values()) {
      List<Entry> history = HistoryGenerator.generate(each, HistorySettings.of(1, 10, 3, 0));
      assertThat(Events.texts(Events.run(history), "kinds"))
          .isEqualTo(Workloads.named(each.word()).operations());
    }
  }
}
