package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the roles from the answers in a {@link Events#NOT_SERVING} event. If all nodes serve but do
 * not have exactly one leader, that event lists every node, and each answer begins with a role.
 */
final class LastRoles {
  private static final Pattern ROLE =
      Pattern.compile(
          "(?:(leader|standalone)|follower|observer)( in epoch \\d+)?($| \\(|; its log ends: )");

  private LastRoles() {}

  /** A clause such as "no node leads"; empty if the number of leaders is not the problem. */
  static Optional<String> problem(List<Entry> history, Map<String, String> answers) {
    List<String> nodes = Events.texts(Events.run(history), "nodes");
    List<String> leaders = new ArrayList<>();
    for (String node : nodes) {
      Matcher role = ROLE.matcher(answers.getOrDefault(node, ""));
      if (!role.lookingAt()) {
        return Optional.empty();
      }
      if (role.group(1) != null) {
        leaders.add(node);
      }
    }
    if (nodes.isEmpty() || leaders.size() == 1) {
      return Optional.empty();
    }
    if (leaders.isEmpty()) {
      return Optional.of("no node leads");
    }
    String last = leaders.removeLast();
    return Optional.of(
        "%s and %s %s lead"
            .formatted(String.join(", ", leaders), last, leaders.size() == 1 ? "both" : "all"));
  }
}
