package dev.assay.tools.published;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.define.RunRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The names in {@code tuning} and {@code without} depend on a server, and are taken as known. */
final class ShippedSchedulesTest {
  private static final Path ROOT = Path.of("..");
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?m)^```\\w*\\n((?:(?:#.*|\\w+=\\S+|[a-z:-]+ \\d+ \\d+( \\w+=\\S+)*)\\n)+)```");

  private static List<String> notices(String name, String text) {
    FaultSchedule schedule = FaultSchedule.parse(name, text);
    int nodes = Integer.parseInt(schedule.get("nodes").orElse("3"));
    List<String> names = RunRequest.DEFAULTS.withNodes(nodes).nodeNames();
    NodeGroups groups = new NodeGroups("", names, Map.of("etcd", List.of("etcd-1")));
    List<String> known = List.of(text.split("[\\s=:,]+"));
    return schedule.notices("virtual", groups, known, known);
  }

  @Test
  void noScheduleOfTheManualOrTheExamplesGetsANotice() throws IOException {
    List<String> notices = new ArrayList<>();
    int count = 0;
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
        Stream<Path> examples = Files.walk(ROOT.resolve("examples"))) {
      for (Path file : Stream.concat(docs, examples).toList()) {
        for (String text : schedules(file)) {
          count++;
          notices.addAll(notices(file.toString(), text));
        }
      }
    }
    assertThat(count).isGreaterThan(33);
    assertThat(notices).isEmpty();
  }

  private static List<String> schedules(Path file) throws IOException {
    if (file.toString().endsWith(".md")) {
      return BLOCK
          .matcher(Files.readString(file))
          .results()
          .map(block -> block.group(1))
          .filter(text -> text.matches("(?s).* \\d+ \\d+.*"))
          .toList();
    }
    return file.toString().endsWith(".schedule") ? List.of(Files.readString(file)) : List.of();
  }

  @Test
  void noScheduleOfAPublishedBugGetsANotice() {
    assertThat(PublishedBug.ALL.stream().filter(PublishedBug::hasScheduleFile))
        .isNotEmpty()
        .allSatisfy(bug -> assertThat(notices(bug.name(), bug.field("plan"))).isEmpty());
  }
}
