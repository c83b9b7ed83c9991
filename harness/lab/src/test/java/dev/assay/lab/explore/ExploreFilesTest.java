package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExploreFilesTest {
  private static final Script SCRIPT = Script.of("set");
  private static final CrashPoint POINT =
      new CrashPoint("catch-up", "follower", "", "log:a|b@c after d", "sync:x", "x,y", true, -1, 0);
  private static final Job CRASH =
      new Job(Purpose.CRASH, SCRIPT, 0, false, null, new CrashAim(Crash.KILL, POINT));
  private static final Job ALONE = new Job(Purpose.REPLAY, SCRIPT, 1, true, null, null);
  private static final Job STRETCH = new Job(Purpose.STRETCH, SCRIPT);

  @TempDir private Path folder;
  private ExploreFiles files;

  @BeforeEach
  void create() {
    files = new ExploreFiles(folder, 1, Searches.target(3, true).command().toString());
    assertThat(jobs()).isEmpty();
  }

  private List<Job> jobs() {
    List<Job> jobs = new ArrayList<>();
    files.readJournal(false, outcome -> jobs.add(outcome.job()));
    return jobs;
  }

  /** Appends a line in the format of release 71ee1c8d. */
  private void released(String purpose, int finding, String features) throws IOException {
    String line =
        """
        {"job":{"purpose":"%s","script":{"workload":"set","busy":false,"duringStart":false,\
        "steps":[]},"features":[%s],"finding":%d,"state":null},"status":"VALID","proven":true,\
        "anomaly":"","cause":"","reason":"","seen":{"points":[],"templates":[],"roles":"",\
        "electionMillis":0,"ignoresClocks":false},"folder":"","millis":1,"endMillis":1}
        """
            .formatted(purpose, features, finding);
    Files.writeString(folder.resolve("trials.jsonl"), line, StandardOpenOption.APPEND);
  }

  @Test
  void aJournalReturnsItsTrials() {
    List<Job> all = List.of(CRASH, ALONE, STRETCH, Job.on(StateTrialsTest.CONTROL, true));
    all.forEach(job -> files.append(Searches.invalid(job, "", "")));
    assertThat(jobs()).isEqualTo(all);
  }

  @Test
  void aReleasedJournalsFeaturesBecomeTheSameTrials() throws IOException {
    released(
        "CRASH",
        0,
        """
        "KILL@catch-up|follower|log:a|b@c after d|sync:x",\
        "KILL call log:a|b@c after d after sync:x","KILL file a|b@c after d after x,y",\
        "KILL call log:a|b@c after d","KILL in catch-up|follower","KILL",\
        "catch-up|follower|log:a|b@c after d|sync:x"\
        """);
    released("REPLAY", 1, "\"alone\"");
    released("SWARM", 0, "");
    assertThat(jobs()).containsExactly(CRASH, ALONE, STRETCH);
    assertThat(CRASH.title())
        .isEqualTo("kill on the follower at log:a|b@c after d (phase: catch-up)");
  }
}
