package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.batch.Shard;
import dev.assay.core.run.FolderLock;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Crash;
import dev.assay.search.trial.CrashAim;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import dev.assay.search.trial.Violations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
  private static final Trial TRIAL = Trial.of("set");
  private static final CrashPoint POINT =
      new CrashPoint("catch-up", "follower", "", "log:a|b@c after d", "sync:x", "x,y", true, -1, 0);
  private static final Job CRASH =
      new Job(Purpose.CRASH, TRIAL, 0, false, null, new CrashAim(Crash.KILL, POINT));
  private static final Job ALONE = new Job(Purpose.REPLAY, TRIAL, 1, true, null, null);
  private static final Job STRETCH = new Job(Purpose.CHAINS, TRIAL);

  @TempDir private Path folder;
  private Journal journal;

  @BeforeEach
  void create() {
    journal = new Journal(folder, 1, Hostings.only(Searches.target(3, true)).command().toString());
    assertThat(jobs()).isEmpty();
  }

  private List<Job> jobs() {
    List<Job> jobs = new ArrayList<>();
    journal.read(Hostings.only(Searches.target(3, true)), outcome -> jobs.add(outcome.job()));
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
  void aSearchCannotBeResumedWhileItRuns() throws Exception {
    try (FolderLock _ = Journal.lock(folder)) {
      assertThatThrownBy(() -> Journal.lock(folder)).hasMessageContaining("still running");
    }
    Journal.lock(folder).close();
  }

  @Test
  void theDoubtsOfAReleasedJournalFollowFromItsReasons() {
    List<String> reasons =
        List.of(
            "A gap of --cluster virtual could explain that: n1 read /proc/vmstat",
            "Link faults cannot be proven to take effect: no node used the links",
            "No read succeeded.");
    reasons.forEach(it -> journal.append(Outcome.of(STRETCH, Status.UNKNOWN, true, it, 1)));
    List<String> causes = new ArrayList<>();
    journal.read(Hostings.only(Searches.target(3, true)), it -> causes.add(it.cause()));
    assertThat(causes).containsExactly("gap", "unused_links", "");
  }

  @Test
  void aJournalReturnsItsTrials() {
    List<Job> all = List.of(CRASH, ALONE, STRETCH, Job.on(StateTrialsTest.CONTROL, true));
    all.forEach(job -> journal.append(Searches.invalid(job, "", "")));
    assertThat(jobs()).isEqualTo(all);
  }

  @Test
  void aJournalKeepsATrialsFurtherViolationsAndWhetherItListsThem() {
    var older = new Violations("set", List.of("durable: lost"), false, false);
    var gap = new Violations.Further("watch-gapless: gap", "", "A gap.", List.of(7L));
    List<Violations> written = List.of(older, older.with(List.of()), older.with(List.of(gap)));
    for (Violations each : written) {
      journal.append(Searches.invalid(STRETCH, "", "").violating("durable: lost", "", each));
    }
    List<Violations> read = new ArrayList<>();
    journal.read(Hostings.only(Searches.target(3, true)), it -> read.add(it.allViolations()));
    assertThat(read).isEqualTo(written);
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

  @Test
  void everyGeneratorsTrialsKeepTheirScheduleAndPhases() {
    Target target = Searches.virtual().withFreeSize();
    OneLane search = new OneLane(target, new Shard(1, 1));
    List<Job> all = new ArrayList<>();
    while (all.size() < 60) {
      all.add(search.start());
      Outcome outcome = Searches.exact(Searches.valid(all.getLast(), target));
      search.end(outcome);
      journal.append(outcome);
    }
    assertThat(all)
        .extracting(Job::purpose)
        .contains(Purpose.CHAINS, Purpose.WALKS, Purpose.LEARN, Purpose.CRASH, Purpose.MIX);
    assertThat(jobs())
        .zipSatisfy(
            all,
            (read, written) -> {
              assertThat(new TrialSchedule(target, read.trial()).text())
                  .isEqualTo(new TrialSchedule(target, written.trial()).text());
              assertThat(read.trial().phases()).isEqualTo(written.trial().phases());
              if (written.purpose() == Purpose.LEARN) {
                assertThat(read).as("a resumed search recognises it").isEqualTo(written);
              }
            });
  }

  @Test
  void aReleasedJournalKeepsItsStepsAndItsShrunkTrial() throws IOException {
    String script =
        """
        {"workload":"set","busy":false,"duringStart":false,"steps":[\
        {"fault":0,"kind":"","parameters":{},"millis":400,"phase":""},\
        {"fault":0,"kind":"","parameters":{},"millis":100,"phase":""},\
        {"fault":1,"kind":"kill","parameters":{"roles":"f1"},"millis":0,"phase":""},\
        {"fault":1,"kind":"","parameters":{"rejoin":"leader+f1"},"millis":0,"phase":"back"}]}\
        """;
    String line =
        """
        {"job":{"purpose":"DIAGNOSE","script":%s,"finding":1,"alone":false},"status":"INVALID",\
        "proven":true,"anomaly":"durable: lost","cause":"","reason":"","seen":{"points":[],\
        "templates":[],"roles":"","electionMillis":0,"ignoresClocks":false,"trace":{\
        "systemCalls":0,"elections":0,"sightings":[],"unproven":[],"datagrams":false,\
        "shrunk":{"script":%s,"seed":77,"minimal":true}}},"folder":"","millis":1,"endMillis":1}
        """
            .formatted(script, script);
    Files.writeString(folder.resolve("trials.jsonl"), line, StandardOpenOption.APPEND);
    List<Outcome> read = new ArrayList<>();
    journal.read(Hostings.only(Searches.target(3, true)), read::add);
    Trial shrunk = Objects.requireNonNull(read.getFirst().shrunk()).trial();
    assertThat(shrunk.lines()).isEqualTo("millis=520\nkill 500 10 rejoin=leader+f1 roles=f1\n");
    assertThat(shrunk.phases()).containsExactly(Map.entry(3, "back"));
    assertThat(shrunk.shape().seed()).isEqualTo(77);
  }
}
