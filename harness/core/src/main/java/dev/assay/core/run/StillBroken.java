package dev.assay.core.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A fault that a run has left in a cluster that outlives it.
 *
 * @param node the node's name in the history: {@code n1}, ...
 * @param name the node's name in the fault commands
 * @param fault {@code kill}, {@code stop} or {@code pause}
 * @param reason why the node does not count as healed
 * @param heal the command that heals it
 */
public record StillBroken(String node, String name, String fault, String reason, String heal) {
  private static final JsonMapper MAPPER = JsonMapper.shared();

  /** The node, the fault and the reason, without the command. */
  public String text() {
    return "%s (%s) after %s: %s".formatted(node, name, fault, reason);
  }

  /** Two lines for a terminal. */
  public List<String> lines() {
    return List.of("STILL BROKEN: " + text(), "  to heal it: " + heal);
  }

  /** Writes the list as a JSON array. */
  public static void write(Path file, List<StillBroken> all) throws IOException {
    Files.writeString(file, MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(all) + "\n");
  }

  /** Reads the list; empty if the file does not exist. */
  public static List<StillBroken> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return List.of();
    }
    try {
      return List.of(MAPPER.readValue(Files.readString(file), StillBroken[].class));
    } catch (JacksonException | NullPointerException malformed) {
      throw new IOException("the file is not a JSON array of unhealed faults", malformed);
    }
  }
}
