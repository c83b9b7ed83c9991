package dev.assay.shrink;

import dev.assay.checker.history.Events;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Changes the free texts in a line of a history or a trace. Numbers, names of fields and Assay's
 * own words stay, even if a weak password equals one of them.
 */
final class JsonTexts {
  private static final Set<String> OWN_FIELDS =
      Set.of("type", "f", "process", "node", "nodes", "kind", "phase");
  private static final Set<String> OWN_EVENTS = Set.of(Events.RUN, Events.PHASE);

  private JsonTexts() {}

  static String changed(String line, UnaryOperator<String> change) {
    JsonNode before = JsonMapper.shared().readTree(line);
    JsonNode after =
        OWN_EVENTS.contains(before.path("f").asString(""))
            ? before
            : changed(before.deepCopy(), change);
    return after.equals(before) ? line : after.toString();
  }

  private static JsonNode changed(JsonNode node, UnaryOperator<String> change) {
    if (node instanceof ObjectNode object) {
      object.properties().stream()
          .filter(field -> !OWN_FIELDS.contains(field.getKey()))
          .forEach(field -> field.setValue(changed(field.getValue(), change)));
    } else if (node instanceof ArrayNode array) {
      for (int at = 0; at < array.size(); at++) {
        array.set(at, changed(array.get(at), change));
      }
    }
    return node.isString() ? StringNode.valueOf(change.apply(node.asString())) : node;
  }
}
