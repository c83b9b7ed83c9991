package dev.assay.plugin.description;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StateOutputTest {
  private static final List<String> CLAIMED = List.of("at", "log.last", "term");

  private final StateOutput output = new StateOutput(CLAIMED);

  private String read(String text) {
    Map<String, String> values = new TreeMap<>(output.values(text.replace("\\n", "\n")));
    values.keySet().retainAll(CLAIMED);
    return values.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          term=3 at=17                                      | {at=17, term=3}
          term:    3\\nat:\t7                               | {at=7, term=3}
          [INFO] status:term=3, at = 0x1f;                  | {at=0x1f, term=3}
          at=13/17 {"term": 3, "hash":"ab"}                 | {at=13/17, term=3}
          at=47DEQ+TI/Uab= term=1                           | {at=47DEQ+TI/Uab=, term=1}
          at=3e11fa47-71ca-11e1-9e33-c80aa9429562-10 | {at=3e11fa47-71ca-11e1-9e33-c80aa9429562-10}
          term= at=5                                        | {at=5}
          term= at=                                         | {}
          term:\\nat: 5                                     | {at=5}
          last_term=2 term=3 term=3                         | {term=3}
          term=3 term=2                                     | {term=?}
          at=1,234 term="3 or 4"                            | {at=?, term=?}
          at=uuid:1-5                                       | {at=?}
          {"at":10,"snapshot":{"at":1}}                     | {at=10}
          {"peers":[{"at":1}],"at":10}                      | {at=10}
          {"at":null,"snapshot":{"at":1}}                   | {}
          [{"raft":{"term":3},"log":{"last":9},"x":{"last":1}}] | {log.last=9, term=3}
          {"note":"term=1","term":3} ok                     | {term=3}
          {"term":3}\\n{"at":4}\\nlog.last=5                | {at=4, log.last=5, term=3}
          {"term":3,"term":2}                               | {term=?}
          {"peers":[{"at":1},{"at":2}],"term":3}            | {at=?, term=3}
          {"term":3,"at":1                                  | {at=?, log.last=?, term=?}
          """)
  void aNameHasOneReadingOrIsUnclear(String text, String values) {
    assertThat(read(text)).isEqualTo(values);
  }

  @Test
  void aNestedValueDoesNotStandInForAnOuterOneThatIsOmitted() {
    assertThat(read("{\"at\":10}")).isEqualTo("{at=10}");
    assertThat(read("{\"snapshot\":{\"at\":1}}")).isEqualTo("{}");
  }

  @Test
  void aNestedNameThatMovesIsUnclear() {
    assertThat(read("{\"log\":{\"at\":10}}")).isEqualTo("{at=10}");
    assertThat(read("{\"snapshot\":{\"at\":1}}")).isEqualTo("{at=?}");
  }
}
