package dev.assay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.plan.Cue;
import dev.assay.history.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduleCommentsTest {
  private static String prose(String schedule) {
    return ScheduleComments.added(schedule)
        .lines()
        .filter(line -> line.startsWith("# "))
        .map(line -> line.substring(2))
        .collect(Collectors.joining(" "));
  }

  @Test
  void aTimedStepNamesItsNodeItsDiskCallAndItsTimes() {
    assertThat(prose("rate=5\nkill 500 400 roles=f1\ndisk-slow 950 100 roles=n2 at=write:log.*"))
        .isEqualTo(
            "Step 1: At 500 ms, kill the follower f1 with SIGKILL. Restart after 400 ms. Step 2: At"
                + " 950 ms, block n2 at its next write of the file log.*. End this fault after 100"
                + " ms.");
  }

  @Test
  void overlappingStepsNameTheirWaitsAndTheirOrder() {
    assertThat(
            prose(
                """
                pause 0 20 stretch=1 roles=leader await=writes:2 until=leader+reads
                action-dump 10 50 stretch=1 roles=f2
                """))
        .isEqualTo(
            "Step 1: Pause the leader with SIGSTOP. After the start of step 2, wait for a leader,"
                + " read from the leader, and resume. Before this step: wait for 2 acknowledged"
                + " writes. Step 2: Run the maintenance action dump on the follower f2.");
  }

  @Test
  void everyKindAndEveryCueIsExplainedWithoutAssaysOwnTerms() {
    String cues =
        Stream.of(Cue.Kind.values()).map(it -> it.text("3")).collect(Collectors.joining("+"));
    for (FaultKind kind : FaultKind.values()) {
      String word = kind == FaultKind.ACTION ? "action-compact" : kind.word();
      String target = kind.hitsClient() ? "roles=holder" : "stretch=1 roles=leader";
      String step = word + " 0 10 " + target + " await=" + cues;
      assertThat(prose(step)).doesNotContainPattern("(?i)stretch|chain|walk|deviation|cue");
      assertThat(ScheduleComments.added(step).replaceAll("(?m)^#.*", "").strip()).isEqualTo(step);
    }
  }

  @Test
  void theCommentsDoNotCountTowardsASchedulesLimit(@TempDir Path folder) throws IOException {
    String step = "kill 0 10 stretch=1 roles=leader await=" + "campaign+".repeat(100) + "leader\n";
    String text = ScheduleComments.added(step.repeat(60));
    assertThat(text.length()).isGreaterThan(FaultSchedule.MOST_BYTES);
    Path file = Files.writeString(folder.resolve("long.schedule"), text);
    assertThat(FaultSchedule.read(file).kinds()).containsExactly("kill");
  }
}
