package dev.assay.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.TimeSpan;
import dev.assay.engine.define.RunRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times of faults, from the request to {@code run.json} and back. */
class FaultTimesTest {
  private static TestDefinition test(FaultPolicy times, @Nullable Path from) throws IOException {
    RunRequest request = new RunRequest();
    request.set(RunOption.CLUSTER, from == null ? "sim" : null);
    request.set(RunOption.RATE, 20.0);
    request.set(RunOption.SEED, 7L);
    request.from = from;
    if (times.paced()) {
      request.set(RunOption.FAULT_DURATION, times.duration());
      request.set(RunOption.FAULT_INTERVAL, times.interval());
    }
    return request.tests().getFirst();
  }

  @Test
  void faultTimesAreRecordedRepeatedAndKeptByAReplay(@TempDir Path out) throws Exception {
    FaultPolicy times = new FaultPolicy(TimeSpan.range("10s-12s"), TimeSpan.range("1500ms"), true);
    RunResult run = test(times, null).run(out, _ -> {});
    assertThat(run.judgement().verdict()).as(run.judgement().reason()).isEqualTo(Verdict.VALID);
    assertThat(run.repeatCommand())
        .contains("--fault-duration 10s-12s --fault-interval 1500ms", "--time-limit 39s");
    RunDescription recorded = RunSpecJson.read(run.files().run());
    assertThat(recorded.plan()).hasSize(3).allMatch(fault -> fault.durationNanos() >= 10e9);
    assertThat(test(FaultPolicy.DEFAULT, run.files().folder()).faults().plan())
        .isEqualTo(recorded.plan());

    RunSpec shrunk = recorded.spec().withTimeLimitMillis(2_000);
    RunSpecJson.write(
        run.files().run(),
        new RunDescription(shrunk, shrunk.faults(), "", Map.of(), List.of(), Map.of()));
    assertThat(test(FaultPolicy.DEFAULT, run.files().folder()).spec()).isEqualTo(shrunk);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "2s-", "-2s", "8s-2s", "1s-2s-3s", "0s", "1ms", "999999999h"})
  void aMalformedRangeIsRefused(String text) {
    assertThatThrownBy(() -> TimeSpan.range(text)).isInstanceOf(IllegalArgumentException.class);
  }
}
