package dev.assay.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Nil;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JournalTest {
  @Test
  void aNullInsideAnArgumentIsRecordedAsNil() {
    Journal journal = new Journal(new VirtualTimeDriver(), _ -> {});
    Operation operation = new Operation("mine", null, Arrays.<@Nullable Object>asList(1, null));
    var open = new Scheduler.OpenOperation(0, 0, 0, "n1", operation, 1);
    assertThat(journal.invoked(open, "").value())
        .isEqualTo(List.of(1L, Nil.NIL))
        .isEqualTo(journal.completed(open, new Outcome.Info("lost"), "", null).value());
  }
}
