package dev.assay.history.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class JepsenLogReaderTest {
  @Test
  void aLongLineIsReadAsAnyOther() throws IOException {
    String elements = " 7".repeat(1 << 20);
    List<Entry> entries =
        Reading.history(
                "INFO jepsen.util - 0 :invoke :read nil\nINFO jepsen.util - 0 :ok :read ["
                    + elements
                    + "]\n",
                HistoryFormat.JEPSEN_LOG)
            .entries();
    assertThat(entries).hasSize(2);
    assertThat((List<?>) entries.getLast().value()).hasSize(1 << 20);
  }
}
