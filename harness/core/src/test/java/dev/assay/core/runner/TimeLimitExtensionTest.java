package dev.assay.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimeLimitExtensionTest {
  private static Fault fault(int id, String kind) {
    return new Fault(id, kind, FaultTarget.Named.ANY, Map.of(), Fault.Single.PLANNED);
  }

  private static FaultReport proven(boolean proven) {
    return new FaultReport(new Evidence(proven, "", Map.of()), null, List.of());
  }

  private static Entry completion(EntryType type, String f) {
    return Entry.line(0, type, new Actor.Client(0), f, null).withTime(0).withOp(0);
  }

  @Test
  void waitsForEachKindOfOperationAndFault() {
    TimeLimitExtension exercise = new TimeLimitExtension(List.of("read"), WorkloadTracker.NONE);
    exercise.expect(List.of(fault(0, "kill")));
    exercise.completed(completion(EntryType.FAIL, "read"));
    exercise.begun("kill", proven(true));
    assertThat(exercise.complete()).isFalse();
    exercise.completed(completion(EntryType.OK, "read"));
    assertThat(exercise.complete()).isTrue();
  }

  @Test
  void waitsForTheNextFaultOfAKindAfterAnUnprovenOne() {
    TimeLimitExtension exercise = new TimeLimitExtension(List.of(), WorkloadTracker.NONE);
    exercise.expect(List.of(fault(0, "kill"), fault(1, "kill")));
    exercise.begun("kill", proven(false));
    assertThat(exercise.complete()).isFalse();
    exercise.begun("kill", proven(false));
    assertThat(exercise.complete()).isTrue();
  }

  @Test
  void waitsForTheWorkloadsExtraCondition() {
    WorkloadTracker third =
        new WorkloadTracker() {
          private int seen;

          @Override
          public void completed(Entry entry) {
            seen++;
          }

          @Override
          public boolean enough() {
            return seen == 3;
          }
        };
    TimeLimitExtension exercise = new TimeLimitExtension(List.of("read"), third);
    exercise.completed(completion(EntryType.OK, "read"));
    exercise.completed(completion(EntryType.OK, "read"));
    assertThat(exercise.complete()).isFalse();
    exercise.completed(completion(EntryType.INFO, "read"));
    assertThat(exercise.complete()).isTrue();
  }
}
