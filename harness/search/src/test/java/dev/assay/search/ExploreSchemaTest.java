package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ExploreSchemaTest {
  private final JsonNode root =
      JsonMapper.shared().readTree(Path.of("../../docs/schema/explore.json"));

  @Test
  void theFileOfASearchWithAFindingMatchesItsSchema(@TempDir Path folder) throws Exception {
    FakeSearch search = new FakeSearch(folder);
    search.server = job -> job.trial().kinds().contains("power-loss") ? "durable: lost" : "";
    var _ = search.run(Duration.ofMinutes(2));
    JsonNode written = JsonMapper.shared().readTree(folder.resolve("explore.json"));
    assertThat(List.of("findings", "points", "trials")).noneMatch(it -> written.path(it).isEmpty());
    assertMatches(written, root, "");
    for (String name : List.of("explore.html", "junit.xml", "trials.jsonl", "finding-1.schedule")) {
      assertThat(folder.resolve(name)).isNotEmptyFile();
    }
  }

  /** Knows only the keywords that this schema uses. */
  private void assertMatches(JsonNode value, JsonNode given, String path) {
    JsonNode schema =
        given.has("$ref") ? root.at(given.get("$ref").asString().substring(1)) : given;
    if (schema.has("enum")) {
      assertThat(schema.get("enum").values()).as(path).contains(value);
    }
    if (schema.has("type")) {
      String type = value.isIntegralNumber() ? "integer" : value.getNodeType().name();
      assertThat(schema.get("type").toString()).as(path).containsIgnoringCase('"' + type + '"');
    }
    if (value.isArray()) {
      value.forEach(item -> assertMatches(item, schema.path("items"), path + "[]"));
    } else if (value.isObject()) {
      schema
          .path("required")
          .forEach(name -> assertThat(value.propertyNames()).as(path).contains(name.asString()));
      for (var field : value.properties()) {
        JsonNode own = schema.path("properties").path(field.getKey());
        assertMatches(
            field.getValue(),
            own.isMissingNode() ? schema.path("additionalProperties") : own,
            path + "." + field.getKey());
      }
    }
  }
}
