package dev.assay.systems.etcd;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads a member's status from the JSON gateway of its maintenance service. */
final class MemberStatus {
  static final Duration LIMIT = Duration.ofSeconds(1);

  /**
   * The term in a status is that of the last applied entry. A new leader reports its predecessor's
   * term until it has applied an entry of its own, and a restarted member counts up from its
   * snapshot, so nothing holds for leaders or across restarts.
   */
  static final ClaimedInvariants INVARIANTS =
      new ClaimedInvariants(
          "", "", List.of("term", "commit", "applied"), List.of(), Map.of(), "applied", true);

  private MemberStatus() {}

  static NodeStatus ask(String url) {
    try {
      return of(Members.send(url, "maintenance/status", "{}", LIMIT).body());
    } catch (IOException e) {
      return new NodeStatus(false, "", -1, ErrorText.of(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new NodeStatus(false, "", -1, "interrupted");
    }
  }

  /** The term is the epoch. A deposed leader may still report that it leads. */
  static NodeStatus of(String json) {
    JsonNode status;
    try {
      status = JsonMapper.shared().readTree(json);
    } catch (JacksonException _) {
      return new NodeStatus(false, "", -1, json);
    }
    String member = number(status.path("header").path("member_id"));
    String leader = number(status.path("leader"));
    String term = number(status.path("raftTerm"));
    if (member.isEmpty() || term.isEmpty()) {
      return new NodeStatus(false, "", -1, json);
    }
    String mode =
        leader.isEmpty() || leader.equals("0")
            ? "looking"
            : leader.equals(member)
                ? "leader"
                : status.path("isLearner").asBoolean(false) ? "observer" : "follower";
    Map<String, String> state = new LinkedHashMap<>(Map.of("term", term));
    state.put("commit", number(status.path("raftIndex")));
    state.put("applied", number(status.path("raftAppliedIndex")));
    state.values().removeIf(String::isEmpty);
    return new NodeStatus(true, mode, Long.parseLong(term), json, state);
  }

  /** The gateway writes 64-bit numbers as strings. Empty if the value is no number. */
  private static String number(JsonNode value) {
    String text = value.asString("");
    return text.chars().allMatch(Character::isDigit) ? text : "";
  }
}
