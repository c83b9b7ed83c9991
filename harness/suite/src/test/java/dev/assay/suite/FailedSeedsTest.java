package dev.assay.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.batch.PlannedRun;
import dev.assay.batch.Waivers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FailedSeedsTest {
  private static final FailedSeeds NONE = new FailedSeeds(List.of());
  private static final PlannedRun ONE = Requests.planned("register", 1, "kill");
  private static final PlannedRun TWO = Requests.planned("set", 2, "kill");
  @TempDir private Path folder;

  @Test
  void invalidSeedsRunFirstTheNextTime() throws IOException {
    Path file = folder.resolve(FailedSeeds.FILE);
    NONE.after(List.of(invalid(TWO), valid(ONE)))
        .write(file, "2027-01-15T00:00:00Z", Map.of("assay", "test"));
    List<SuiteCase> order = FailedSeeds.read(file).first(request("register", "set"), cases(ONE));
    assertThat(order).extracting(SuiteCase::run).containsExactly(TWO, ONE);
    assertThat(order).extracting(SuiteCase::failedBefore).containsExactly(true, false);
    assertThat(order.getFirst().name()).isEqualTo("set on reference, kill, failed with seed 2");
  }

  @Test
  void aSuiteSaysThatItRepeatsFailedSeeds() {
    SuiteRequest request = request("register", "set");
    assertThat(new Suite(request, Waivers.NONE, folder, null, "./assay suite").repeats()).isEmpty();
    Path file = folder.resolve(FailedSeeds.FILE);
    NONE.after(List.of(invalid(TWO))).write(file, "2027-01-15T00:00:00Z", Map.of());
    assertThat(
            new Suite(request, Waivers.NONE, folder, null, "./assay suite").repeats().orElseThrow())
        .contains("1 run that failed in an earlier suite", file.toString());
  }

  @Test
  void aSeedIsRemovedWhenValidAndKeptWhenUnknown() {
    FailedSeeds failed = NONE.after(List.of(invalid(ONE), invalid(TWO)));
    SuiteRun unknown = SuiteRun.notRun(Requests.required(TWO), "no time");
    assertThat(failed.after(List.of(valid(ONE), unknown)).runs()).containsExactly(TWO);
  }

  @Test
  void seedsOutsideTheRequestedSuiteAreKeptButNotRun() {
    FailedSeeds failed = NONE.after(List.of(invalid(TWO)));
    assertThat(failed.first(request("register"), cases(ONE))).isEqualTo(cases(ONE));
    assertThat(failed.after(List.of(valid(ONE))).runs()).containsExactly(TWO);
  }

  @Test
  void aRunThatIsPlannedAnywayIsDoneOnce() {
    FailedSeeds failed = NONE.after(List.of(invalid(TWO)));
    assertThat(failed.first(request("register", "set"), cases(ONE, TWO)))
        .containsExactly(Requests.required(TWO).failed(), Requests.required(ONE));
  }

  @Test
  void theFileIsBounded() {
    List<SuiteRun> many =
        LongStream.range(0, 200).mapToObj(n -> invalid(Requests.planned("set", n))).toList();
    assertThat(NONE.after(many).runs()).hasSize(FailedSeeds.MOST);
  }

  @Test
  void aMissingFileIsEmptyAndABrokenOneIsRefused() throws IOException {
    Path file = folder.resolve(FailedSeeds.FILE);
    assertThat(FailedSeeds.read(file).runs()).isEmpty();
    Files.writeString(file, "{\"failed\":[{\"system\":1}]}");
    assertThatThrownBy(() -> FailedSeeds.read(file)).isInstanceOf(IllegalArgumentException.class);
    Files.writeString(file, "{");
    assertThatThrownBy(() -> FailedSeeds.read(file)).hasMessageContaining("not JSON");
  }

  private static List<SuiteCase> cases(PlannedRun... runs) {
    return Stream.of(runs).map(Requests::required).toList();
  }

  private static SuiteRequest request(String... workloads) {
    return Requests.process(Profile.QUICK, List.of(workloads));
  }

  private static SuiteRun invalid(PlannedRun planned) {
    return Requests.ended(planned, Requests.invalid("durable", "lost"), Waivers.NONE);
  }

  private static SuiteRun valid(PlannedRun planned) {
    return Requests.ended(planned, Requests.valid(), Waivers.NONE);
  }
}
