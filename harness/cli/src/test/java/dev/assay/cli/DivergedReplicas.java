package dev.assay.cli;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Recognizes the defect of NATS in docs/explanation/found.md by the stream files that a run's nodes
 * left.
 */
final class DivergedReplicas {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final int HEADER_BYTES = 22;
  private static final int CHECKSUM_BYTES = 8;
  private static final String READ_MARKER = "?";

  private DivergedReplicas() {}

  /**
   * Asserts that the stream files explain the run's violations: every read returned what one
   * replica stores, and the replicas first differ at a message that was never acknowledged. From
   * there on, the deposed leader may shift, omit and repeat acknowledged messages too.
   */
  static void assertExplain(Path run) throws IOException {
    List<JsonNode> history =
        Files.readAllLines(run.resolve("history.jsonl")).stream().map(JSON::readTree).toList();
    Set<String> acknowledged = results(history, "add").map(JsonNode::asString).collect(toSet());
    List<SortedMap<Long, String>> replicas =
        List.of(stream(run, "n1"), stream(run, "n2"), stream(run, "n3"));
    List<List<String>> stored = replicas.stream().map(DivergedReplicas::elements).toList();
    assertThat(stored).as("an intact replica").anyMatch(each -> each.containsAll(acknowledged));
    assertThat(results(history, "read"))
        .isNotEmpty()
        .allMatch(read -> stored.stream().anyMatch(each -> startsWith(each, read)), "stored");
    List<Set<String>> conflicts = conflicts(replicas);
    assertThat(conflicts).as("conflicts").isNotEmpty();
    assertThat(conflicts.getFirst()).hasSize(2).anyMatch(each -> !acknowledged.contains(each));

    JsonNode counts = violations(run);
    assertThat(counts.propertyNames()).doesNotContain("phantom", "resurrected");
    if (counts.has("duplicated")) {
      assertThat(stored).as("duplicates").anyMatch(each -> Set.copyOf(each).size() < each.size());
    }
    assertThat(counts.path("lost").asInt(0) + counts.path("stale").asInt(0))
        .as("%s", counts)
        .isPositive()
        .isEqualTo(missed(history).size());
  }

  /** The elements that a read missed, although they were acknowledged or read before it began. */
  private static Set<String> missed(List<JsonNode> history) {
    Set<String> known = new HashSet<>();
    Map<JsonNode, Set<String>> expected = new HashMap<>();
    Set<String> missed = new HashSet<>();
    for (JsonNode entry : history) {
      JsonNode value = entry.path("value");
      if (is(entry, "f", "add") && is(entry, "type", "ok")) {
        known.add(value.asString());
      } else if (is(entry, "f", "read") && is(entry, "type", "invoke")) {
        expected.put(entry.path("op"), new HashSet<>(known));
      } else if (is(entry, "f", "read") && is(entry, "type", "ok")) {
        Set<String> returned = value.valueStream().map(JsonNode::asString).collect(toSet());
        Set<String> absent = Objects.requireNonNull(expected.remove(entry.path("op")));
        absent.removeAll(returned);
        missed.addAll(absent);
        known.addAll(returned);
      }
    }
    return missed;
  }

  /** The counts of the guarantee "durable", which must be the only one that is not valid. */
  private static JsonNode violations(Path run) {
    JsonNode guarantees = JSON.readTree(run.resolve("verdict.json")).path("guarantees");
    List<JsonNode> broken =
        guarantees.valueStream().filter(each -> !is(each, "verdict", "valid")).toList();
    assertThat(broken).singleElement().matches(each -> is(each, "name", "durable"));
    return broken.getFirst().path("details");
  }

  private static Stream<JsonNode> results(List<JsonNode> history, String function) {
    return history.stream()
        .filter(entry -> is(entry, "type", "ok") && is(entry, "f", function))
        .map(entry -> entry.path("value"));
  }

  private static boolean startsWith(List<String> stored, JsonNode read) {
    List<String> returned = read.valueStream().map(JsonNode::asString).toList();
    return stored.stream().limit(returned.size()).toList().equals(returned);
  }

  private static List<String> elements(SortedMap<Long, String> replica) {
    return replica.values().stream().filter(each -> !each.equals(READ_MARKER)).toList();
  }

  /** The messages of each sequence number at which the replicas differ, in the stream's order. */
  private static List<Set<String>> conflicts(List<SortedMap<Long, String>> replicas) {
    SortedMap<Long, Set<String>> messages = new TreeMap<>();
    for (SortedMap<Long, String> replica : replicas) {
      replica.forEach((at, text) -> messages.computeIfAbsent(at, _ -> new HashSet<>()).add(text));
    }
    return messages.values().stream().filter(each -> each.size() > 1).toList();
  }

  /** A record is its length, sequence number, time, subject length, subject, data and checksum. */
  private static SortedMap<Long, String> stream(Path run, String node) throws IOException {
    Path block = run.resolve("nodes/" + node + "/data/jetstream/APP/streams/assay/msgs/1.blk");
    byte[] bytes = Files.readAllBytes(block);
    ByteBuffer records = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    SortedMap<Long, String> messages = new TreeMap<>();
    for (int at = 0; at < bytes.length; at += records.getInt(at)) {
      int data = at + HEADER_BYTES + records.getShort(at + HEADER_BYTES - Short.BYTES);
      int end = at + records.getInt(at) - CHECKSUM_BYTES;
      messages.put(
          records.getLong(at + Integer.BYTES),
          new String(bytes, data, end - data, StandardCharsets.UTF_8));
    }
    return messages;
  }

  private static boolean is(JsonNode node, String field, String value) {
    return node.path(field).asString("").equals(value);
  }
}
