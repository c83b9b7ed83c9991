package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.batch.Waivers;
import dev.assay.engine.VirtualCost;
import dev.assay.search.ControlRuns.Control;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostingChoiceTest {
  private static final Target REAL = Searches.target(3, true);
  private static final Control GOOD = new Control("a1", "");

  private static final ControlRuns RUNS =
      new ControlRuns(Searches.virtual(), Duration.ofMinutes(1));

  @TempDir private Path folder;

  private static Target neverMoved() {
    throw new AssertionError("virtual time was tried");
  }

  @Test
  void controlRunsPassOnlyIfTheyAgreeHaveAVerdictAndAreFaster() {
    assertThat(RUNS.result(List.of(GOOD, GOOD), 1_000, 2_000, false).passed()).isTrue();
    Map<String, ControlRuns.Result> failed =
        Map.of(
            "differed",
            RUNS.result(List.of(GOOD, new Control("b2", "")), 1_000, 2_000, false),
            "inotify_init",
            RUNS.result(List.of(GOOD, new Control("a1", "inotify_init")), 1_000, 2_000, false),
            "slower",
            RUNS.result(List.of(GOOD, GOOD), 1_000, 40_000, false),
            "is slower",
            RUNS.unfinished(1_000, 15_000, false, true),
            "to start",
            RUNS.unfinished(21_000, 21_000, true, false),
            "in all",
            RUNS.unfinished(19_500, 50_500, true, true));
    failed.forEach((words, result) -> {
      assertThat(result.passed()).isFalse();
      assertThat(result.text()).contains(words);
    });
  }

  @Test
  void aShortSearchStaysOnRealTimeAndSaysWhy() throws IOException, InterruptedException {
    HostingChoice choice =
        HostingChoice.of(
            REAL, HostingChoiceTest::neverMoved, Duration.ofSeconds(30), folder, _ -> {});
    assertThat(choice.hostings()).isEqualTo(Hostings.only(REAL));
    assertThat(choice.why()).startsWith("All trials use real time: a search of less than a minute");
  }

  @Test
  void mixesAndTheFaultsThatVirtualTimeLacksStayOnRealTime() {
    Hostings hostings = Hostings.sharing(Searches.virtual(), REAL, false);
    OneLane search = new OneLane(hostings, new Shard(1, 1));
    List<Job> jobs = new ArrayList<>();
    while (jobs.size() < 200) {
      jobs.add(search.start());
      search.end(Searches.valid(jobs.getLast(), hostings.combined()));
    }
    for (Job job : jobs) {
      Target hosting = hostings.of(job.trial());
      assertThat(hosting.isDeterministic()).isNotEqualTo(job.trial().realTime());
      assertThat(hosting.kinds()).containsAll(job.trial().kinds());
    }
    List<Job> real = jobs.stream().filter(job -> job.trial().realTime()).toList();
    assertThat(real).hasSizeBetween(10, 150).anyMatch(job -> job.purpose() == Purpose.MIX);
    assertThat(real).anyMatch(job -> job.trial().kinds().contains("bit-flip"));
  }

  @Test
  void aResumedSearchKeepsItsHosting() throws IOException {
    Hostings both = Hostings.sharing(Searches.virtual(), REAL, false);
    assertThat(both.command().toString()).doesNotContain("--cluster");
    for (Hostings first : List.of(both, Hostings.only(REAL))) {
      Path search = Files.createTempDirectory(folder, "search");
      var files = new ExploreFiles(search, 1, first.command().toString());
      var _ = new SearchRecord(first, new Shard(1, 1), files, Waivers.NONE, _ -> {});
      assertThat(HostingChoice.resumed(REAL, Searches::virtual, search).hostings().areTwo())
          .isEqualTo(first.areTwo());
    }
  }

  @Test
  void aSlowStartMovesOnlyTheShortTrialsToRealTime() {
    ControlRuns.Result controls = RUNS.result(List.of(GOOD, GOOD), 15_000, 24_000, true);
    assertThat(controls.passed()).isTrue();
    Hostings hostings = Hostings.sharing(Searches.virtual(), REAL, controls.slowStart());
    OneLane search = new OneLane(hostings, new Shard(1, 1));
    for (int trial = 0; trial < 30; trial++) {
      Job job = search.start();
      assertThat(job.trial().realTime())
          .as(job.title())
          .isEqualTo(
              (job.trial().stretches().isEmpty() && job.purpose() != Purpose.COVER)
                  || job.trial().kinds().stream().anyMatch(Searches.REAL_ONLY::contains));
      search.end(Searches.valid(job, hostings.combined()));
    }
  }

  @Test
  void jvmsThatStartSlowlyKeepTheirShortTrialsOnVirtualTimeWithTheArchive() {
    Target any = Searches.virtual();
    Target jvms =
        Searches.plain(
            any.place().withSystem("zookeeper"),
            any.workloads(),
            any.kinds(),
            true,
            any.states(),
            any.catalog());
    Hostings hostings = Hostings.sharing(jvms, REAL, true);
    OneLane search = new OneLane(hostings, new Shard(1, 1));
    List<Job> jobs = new ArrayList<>();
    while (jobs.size() < 30) {
      jobs.add(search.start());
      search.end(Searches.valid(jobs.getLast(), hostings.combined()));
    }
    assertThat(jobs)
        .filteredOn(job -> job.purpose() == Purpose.LEARN || job.purpose() == Purpose.START)
        .isNotEmpty()
        .allMatch(job -> hostings.schedule(job.trial()).text().contains("classArchive=true"));
  }

  @Test
  void controlRunsThatOnlyLackedProcessorsDoNotRuleOutVirtualTime() {
    assertThat(RUNS.unfinished(1_000, 4_000, false, true))
        .matches(ControlRuns.Result::passed)
        .matches(result -> result.text().endsWith("the machine is busy"));
    assertThat(RUNS.unfinished(18_000, 29_000, true, true).passed()).as("not starved").isFalse();
    assertThat(RUNS.unfinished(4_000, 4_000, true, false).passed()).as("no start").isFalse();
  }

  private static VirtualCost seconds(long processor, long virtual) {
    return new VirtualCost(processor * 1_000_000_000, virtual * 1_000_000_000);
  }

  @Test
  void theCostOfTheTrialsShowsWhetherVirtualTimeIsTooSlow() {
    VirtualPace slow = new VirtualPace(false);
    assertThat(slow.tooSlow(seconds(10, 1))).as("too early").isEmpty();
    assertThat(slow.tooSlow(seconds(35, 7)).orElseThrow()).contains("35 s", "for 7.0 s");
    assertThat(slow.tooSlow(seconds(50, 8))).as("said before").isEmpty();
    VirtualPace later = new VirtualPace(false);
    assertThat(later.tooSlow(seconds(40, 100))).isEmpty();
    assertThat(later.tooSlow(seconds(65, 101)).orElseThrow()).contains("25 s", "for 1.0 s");
    assertThat(new VirtualPace(true).tooSlow(seconds(35, 7))).as("JVMs").isEmpty();
  }
}
