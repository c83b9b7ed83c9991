package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Waivers;
import dev.assay.core.run.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The workflows and waivers that users copy. {@link FoundBugsIT} tries waivers on real bugs. */
final class ServerJobsTest {
  @ParameterizedTest
  @ValueSource(strings = {"etcd", "zookeeper", "consul"})
  void theWorkflowUsesTheActionsInputsAndTheFilesBesideIt(String server) throws IOException {
    String folder = "examples/servers/" + server + "/";
    JsonNode workflow =
        JsonMapper.shared()
            .valueToTree(new Yaml().<Object>load(DocPage.of(folder + "ci.yml").text()));
    JsonNode inputs = workflow.findValues("with").getLast();
    assertThat(ActionJob.definition().get("inputs").propertyNames())
        .containsAll(inputs.propertyNames());
    String words = inputs.get("file").asString() + " " + inputs.get("options").asString();
    Path root = SourceTree.ofProject().root();
    assertThat(words.split(" ", -1))
        .filteredOn(word -> word.startsWith("ci/"))
        .contains("ci/" + server + "/waivers.txt")
        .allSatisfy(
            word -> assertThat(root.resolve("examples/servers" + word.substring(2))).exists());
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "zookeeper", "consul"})
  void eachWaiverNamesOneBug(String server) throws IOException {
    String text = DocPage.of("examples/servers/" + server + "/waivers.txt").text();
    assertThat(Waivers.parse(TextFile.of(text), List.of(), LocalDate.EPOCH).live())
        .isNotEmpty()
        .allSatisfy(waiver -> {
          assertThat(waiver.system()).isEqualTo(server);
          // The checker gives etcd's race in a new watch an anomaly of its own.
          assertThat(waiver.anomaly()).matches(".+: .+|event-during-creation");
        });
  }
}
