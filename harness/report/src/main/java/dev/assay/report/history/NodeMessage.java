package dev.assay.report.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A message between nodes: a line of {@code messages.jsonl}. Times are history nanoseconds; {@code
 * arrived} is null if the message did not arrive.
 */
public record NodeMessage(String from, String to, long sent, @Nullable Long arrived, String text) {
  /** Messages sent farther than this from a violation's evidence are not shown with it. */
  public static final long NEAR_NANOS = 2_000_000_000L;

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  public NodeMessage {
    Objects.requireNonNull(from, "from");
    Objects.requireNonNull(to, "to");
    Objects.requireNonNull(text, "text");
  }

  /** Writes the messages to a file, in order. */
  public static void write(List<NodeMessage> messages, Path file) throws IOException {
    Files.write(file, messages.stream().map(JSON::writeValueAsString).toList());
  }

  /** Reads a file, if it exists. An {@code IOException} names the file and any invalid line. */
  public static List<NodeMessage> read(Path file) throws IOException {
    List<NodeMessage> messages = new ArrayList<>();
    if (Files.notExists(file)) {
      return messages;
    }
    for (String line : Files.readAllLines(file)) {
      String problem = "%s line %d is malformed".formatted(file, messages.size() + 1);
      messages.add(parsed(line).orElseThrow(() -> new IOException(problem)));
    }
    return messages;
  }

  private static Optional<NodeMessage> parsed(String line) {
    try {
      return Optional.ofNullable(JSON.readValue(line, NodeMessage.class));
    } catch (JacksonException broken) {
      return Optional.empty();
    }
  }
}
