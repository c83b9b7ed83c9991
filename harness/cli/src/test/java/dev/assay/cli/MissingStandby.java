package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Recognizes the outage that the README of Patroni's example describes: no node may replace a
 * primary that had no synchronous standby.
 */
final class MissingStandby {
  private static final JsonMapper JSON = JsonMapper.shared();

  /** How far a node's log may lag behind the history, whose clock starts after the run does. */
  private static final Duration CLOCK_OFFSET = Duration.ofSeconds(1);

  private static final DateTimeFormatter LOG_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss,SSS").withZone(ZoneId.systemDefault());
  private static final Pattern CHANGE =
      Pattern.compile(
          "(?m)^(?<time>\\S+ \\S+) INFO: (?:(?<assigned>Synchronous standby status assigned)"
              + "|initialized a new cluster|promoted self to leader"
              + "|Updating synchronous privilege temporarily from .* to \\[])");

  /** A primary has recorded its synchronous standby in etcd, or has cleared that record. */
  private record Change(Instant time, String primary, boolean hasStandby) {}

  private MissingStandby() {}

  /**
   * Asserts that the run violates only {@code progress}, and that the logs explain the reported
   * outage: the fault removed a primary that already had no standby, and no other node took over.
   */
  static void assertExplains(Path run) throws IOException {
    List<JsonNode> broken =
        JSON.readTree(run.resolve("verdict.json"))
            .path("guarantees")
            .valueStream()
            .filter(each -> !each.path("verdict").asString().equals("valid"))
            .toList();
    assertThat(broken.stream().map(each -> each.path("anomaly").asString("")))
        .as("the anomalies of %s", run)
        .containsExactly("no-progress");
    List<JsonNode> evidence = broken.getFirst().path("evidence").valueStream().toList();
    JsonNode fault = evidence.getFirst();
    Instant start =
        Instant.parse(JSON.readTree(run.resolve("run.json")).path("started").asString());
    Instant from = start.plusNanos(fault.path("time").asLong()).plus(CLOCK_OFFSET);
    Instant until = start.plusNanos(evidence.getLast().path("time").asLong()).minus(CLOCK_OFFSET);

    Change last = lastChange(run, until);

    String context = run + ": " + last + ", " + fault;
    assertThat(last.hasStandby()).as(context).isFalse();
    assertThat(last.time()).as(context).isBefore(from);
    assertThat(broken.getFirst().path("story").path(0).asString())
        .as(context)
        .matches("Only n. and n. were healthy .*")
        .doesNotContainPattern(last.primary() + ".* were healthy");
  }

  private static Change lastChange(Path run, Instant before) throws IOException {
    List<Change> changes = new ArrayList<>();
    for (String node : List.of("n1", "n2", "n3")) {
      Path log = run.resolve("nodes/" + node + "/server.log");
      Matcher line = CHANGE.matcher(Files.readString(log, StandardCharsets.ISO_8859_1));
      while (line.find()) {
        Instant time = Instant.from(LOG_TIME.parse(line.group("time")));
        changes.add(new Change(time, node, line.group("assigned") != null));
      }
    }
    return changes.stream()
        .filter(change -> change.time().isBefore(before))
        .max(Comparator.comparing(Change::time))
        .orElseThrow();
  }
}
