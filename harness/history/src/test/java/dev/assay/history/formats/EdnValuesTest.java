package dev.assay.history.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.history.edn.OneValue;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values of EDN as those of a history: what is equal there is equal here. */
class EdnValuesTest {
  private static Object value(String edn) {
    return EdnValues.value(OneValue.parse(edn));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "#{1 2} | #{2 1}",
        "#{:b \"a\" 10 9 nil} | #{9 nil 10 \"a\" :b}",
        "#{{:a 1 :b 2} {:a 2 :b 1}} | #{{:b 1 :a 2} {:b 2 :a 1}}",
        "#{#{3 1} #{2}} | #{#{2} #{1 3}}",
        "{1 2, 3 4} | {3 4, 1 2}",
        "{[1] 2, [3] 4} | {[3] 4, [1] 2}",
        "{nil 1, 2 3} | {2 3, nil 1}"
      })
  void theOrderInTheFileDoesNotCount(String one, String other) {
    assertThat(value(one)).isEqualTo(value(other));
  }

  @Test
  void elementsKeepTheirOrder() {
    assertThat(value("#{10 9 -1 \"b\" :a}")).isEqualTo(List.of(-1L, 9L, 10L, "a", "b"));
    assertThat(value("{[2] 1, [1] 2}"))
        .isEqualTo(List.of(List.of(List.of(1L), 2L), List.of(List.of(2L), 1L)));
  }

  private static final String BANK =
      """
      {:type :invoke, :process 0, :f :open, :value {:accounts [0 1], :balance 10}}
      {:type :ok, :process 0, :f :open, :value {:accounts [0 1], :balance 10}}
      {:type :invoke, :process 0, :f :transfer, :value {:from 0, :to 1, :amount 4}}
      {:type :ok, :process 0, :f :transfer, :value {:from 0, :to 1, :amount 4}}
      {:type :invoke, :process 0, :f :read}
      {:type :ok, :process 0, :f :read, :value {1 14, 0 6}}
      """;

  @Test
  void accountsThatAreNumbersAreKeysOfAMap() throws IOException {
    assertThat(Reading.entries(BANK).getLast().value()).isEqualTo(Map.of("0", 6L, "1", 14L));
  }

  @Test
  void aRoundTripThroughTheNativeFormatLosesNothing() throws IOException {
    List<Entry> entries = Reading.entries(BANK);
    for (HistoryFormat format : List.of(HistoryFormat.JSONL, HistoryFormat.EDN)) {
      byte[] written = Reading.written(entries, format, false);
      assertThat(Reading.history(written, format).entries()).isEqualTo(entries);
    }
  }
}
