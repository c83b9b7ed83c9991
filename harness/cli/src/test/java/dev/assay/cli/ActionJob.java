package dev.assay.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the script steps of action.yml as GitHub's runner would.
 *
 * @param action the folder from which the action takes Assay
 * @param workspace the user's checkout
 */
record ActionJob(Path action, Path workspace, Map<String, String> environment) {
  static JsonNode definition() throws IOException {
    return JsonMapper.shared()
        .valueToTree(new Yaml().<Object>load(DocPage.of("action.yml").text()));
  }

  /** Runs the step with this id. Inputs that are not given have their defaults. */
  Checkout.Said step(String id, Map<String, String> inputs)
      throws IOException, InterruptedException {
    JsonNode definition = definition();
    Map<String, String> values = new HashMap<>(Map.of("github.action_path", action.toString()));
    for (var input : definition.get("inputs").properties()) {
      String usual = input.getValue().get("default").asString();
      values.put("inputs." + input.getKey(), inputs.getOrDefault(input.getKey(), usual));
    }
    if (!definition.get("inputs").propertyNames().containsAll(inputs.keySet())) {
      throw new AssertionError("the action lacks one of the inputs " + inputs.keySet());
    }
    JsonNode step =
        definition
            .at("/runs/steps")
            .valueStream()
            .filter(each -> each.path("id").asString("").equals(id))
            .findFirst()
            .orElseThrow();
    Map<String, String> variables = new HashMap<>(environment);
    variables.put("GITHUB_OUTPUT", Files.writeString(workspace.resolve("outputs"), "").toString());
    for (var variable : step.get("env").properties()) {
      String name = variable.getValue().asString().replaceAll("^\\$\\{\\{ | }}$", "");
      variables.put(variable.getKey(), Objects.requireNonNull(values.get(name), name));
    }
    return Checkout.type(workspace, step.get("run").asString(), variables);
  }

  /** The outputs of the last step. */
  Map<String, String> outputs() throws IOException {
    return Files.readAllLines(workspace.resolve("outputs")).stream()
        .map(line -> line.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }
}
