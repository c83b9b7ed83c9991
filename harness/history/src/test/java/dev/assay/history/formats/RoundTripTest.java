package dev.assay.history.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Hint;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.history.edn.Edn;
import dev.assay.history.edn.EdnReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** What is written in a format is read as it was. */
class RoundTripTest {
  private static final long SEED = 20_261_128;
  private static final List<String> TEXTS =
      List.of(
          "",
          "x",
          "append",
          "r",
          "n\"1\\\n\t\r",
          "ä€😀",
          "\ud83d",
          "\udc00a",
          "a:",
          "7",
          "a/b",
          "nil",
          "\u0001\u007f");

  private static final List<EntryType> TYPES = List.of(EntryType.values());

  private final Random random = new Random(SEED);
  private final Map<Integer, List<Entry>> open = new HashMap<>();
  private long ids;

  private List<Entry> history(int size) {
    List<Entry> entries = new ArrayList<>();
    long time = 0;
    for (int at = 0; at < size; at++) {
      time += random.nextInt(1_000_000);
      entries.add(entry(at, random.nextInt(9) == 0 ? -1 : time));
    }
    return entries;
  }

  private Entry entry(long index, long time) {
    return switch (random.nextInt(6)) {
      case 0 -> entry(index, time, EntryType.EVENT, someone(), name(), -1);
      case 1 -> entry(index, time, anyType(), new Actor.Nemesis(), name(), maybeId());
      default -> operation(index, time);
    };
  }

  private EntryType anyType() {
    return TYPES.get(random.nextInt(TYPES.size()));
  }

  private Actor someone() {
    return switch (random.nextInt(3)) {
      case 0 -> new Actor.Nemesis();
      case 1 -> new Actor.Node("n" + random.nextInt(3));
      default -> new Actor.Client(random.nextInt(300));
    };
  }

  /**
   * An invocation or what completes one. Clients with even numbers ask for several things at once.
   */
  private Entry operation(long index, long time) {
    int process = random.nextInt(300);
    List<Entry> begun = open.computeIfAbsent(process, _ -> new ArrayList<>());
    boolean several = process % 2 == 0;
    if (!begun.isEmpty() && (!several || random.nextBoolean())) {
      Entry invoke = begun.remove(random.nextInt(begun.size()));
      EntryType type = List.of(EntryType.OK, EntryType.FAIL, EntryType.INFO).get(random.nextInt(3));
      return entry(index, time, type, invoke.actor(), invoke.f(), invoke.op());
    }
    long id = several ? ids++ : -1;
    Entry invoke = entry(index, time, EntryType.INVOKE, new Actor.Client(process), name(), id);
    begun.add(invoke);
    return invoke;
  }

  private String name() {
    return random.nextBoolean() ? "read" : "a b";
  }

  private long maybeId() {
    return random.nextBoolean() ? -1 : ids++;
  }

  private Entry entry(long index, long time, EntryType type, Actor actor, String f, long op) {
    return new Entry(
        index,
        time,
        type,
        actor,
        f,
        op,
        maybe(text()),
        maybe(value(0)),
        maybe(text()),
        maybe(text()),
        maybe(text()),
        maybe(new Hint("zxid", text(), Long.toString(random.nextLong()))),
        maybe(random.nextBoolean()),
        maybe(text()));
  }

  private <T> @Nullable T maybe(T thing) {
    return random.nextBoolean() ? thing : null;
  }

  private String text() {
    return TEXTS.get(random.nextInt(TEXTS.size()));
  }

  private Object value(int depth) {
    return switch (random.nextInt(depth > 3 ? 5 : 7)) {
      case 0 -> Nil.NIL;
      case 1 -> random.nextBoolean();
      case 2 -> random.nextLong() >> random.nextInt(64);
      case 3 -> random.nextInt(4) == 0 ? -0.0 : random.nextGaussian() * 1e12;
      case 4 -> text();
      case 5 -> {
        List<Object> list = new ArrayList<>();
        for (int at = random.nextInt(4); at > 0; at--) {
          list.add(value(depth + 1));
        }
        yield list;
      }
      default -> {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int at = random.nextInt(3); at > 0; at--) {
          map.put("k" + at, value(depth + 1));
        }
        yield map;
      }
    };
  }

  @ParameterizedTest
  @EnumSource(
      value = HistoryFormat.class,
      mode = Mode.INCLUDE,
      names = {"JSONL", "EDN", "ELLE_JSON", "BINARY"})
  @Tag("judges")
  void aRoundTripLosesNothing(HistoryFormat format) throws IOException {
    List<Entry> entries = history(20_000);
    byte[] bytes = Reading.written(entries, format, false);
    List<Entry> read = Reading.lines(bytes, format);
    assertThat(read).as("seed %d", SEED).hasSameSizeAs(entries);
    for (int at = 0; at < entries.size(); at++) {
      assertThat(read.get(at)).as("seed %d, entry %d", SEED, at).isEqualTo(entries.get(at));
    }
    byte[] again = Reading.written(read, HistoryFormat.JSONL, false);
    assertThat(again).isEqualTo(Reading.written(entries, HistoryFormat.JSONL, false));
  }

  @ParameterizedTest
  @EnumSource(
      value = HistoryFormat.class,
      mode = Mode.INCLUDE,
      names = {"JSONL", "EDN", "BINARY"})
  void theWrittenFormatIsDetected(HistoryFormat format) throws IOException {
    List<Entry> entries =
        Reading.entries(
            "{:process 0 :type :invoke :f :read :key \"k\"}{:process 0 :type :ok :f :read}");
    byte[] bytes = Reading.written(entries, format, false);
    assertThat(Reading.history(bytes, HistoryFormat.AUTO).entries()).isEqualTo(entries);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(bytes);
    }
    assertThat(Reading.history(compressed.toByteArray(), HistoryFormat.AUTO).entries())
        .isEqualTo(entries);
  }

  private static List<Entry> lines(String edn) throws IOException {
    return Reading.lines(edn.getBytes(StandardCharsets.UTF_8), HistoryFormat.EDN);
  }

  @Test
  void ednIsThatOfJepsen() throws IOException {
    List<Entry> entries =
        lines(
            """
            {:process 0 :type :invoke :f :txn :key 3 :time 5 :value [[:append 1 2] [:r 1 nil]]}
            {:process 0 :type :info :f :txn :key 3 :error :timeout}
            {:process :nemesis :type :info :f :cut :value "n1"}
            {:process :setup :type :invoke :f :txn :value nil}
            """);
    assertThat(
            new String(Reading.written(entries, HistoryFormat.EDN, true), StandardCharsets.UTF_8))
        .isEqualTo(
            """
            {:index 0, :time 5, :type :invoke, :process 0, :f :txn, \
            :value [3 [[:append 1 2] [:r 1 nil]]]}
            {:index 1, :type :info, :process 0, :f :txn, \
            :value [3 [[:append 1 2] [:r 1 nil]]], :error "timeout", :assay/silent true}
            {:index 2, :type :info, :process :nemesis, :f :cut, :value "n1"}
            {:index 3, :type :invoke, :process "setup", :f :txn, :value nil}
            """);
    byte[] split = Reading.written(entries.subList(0, 1), HistoryFormat.EDN, true);
    assertThat(Independent.split(Reading.history(split, HistoryFormat.AUTO).entries()))
        .isEqualTo(entries.subList(0, 1));
  }

  /**
   * Jepsen takes whatever a process says next for the completion of what it has begun, and refuses
   * a process that begins something after it has said {@code :info}.
   */
  @Test
  @Tag("slow")
  void jepsenCanPairTheWrittenEntries() throws IOException {
    List<Entry> entries = history(20_000);
    String text =
        new String(Reading.written(entries, HistoryFormat.EDN, false), StandardCharsets.UTF_8);
    EdnReader lines = new EdnReader(new StringReader(text));
    Map<Object, Long> begun = new HashMap<>();
    Set<Object> crashed = new HashSet<>();
    Map<Long, String> outcomes = new HashMap<>();
    for (Object line = lines.next(); line != null; line = lines.next()) {
      Map<?, ?> op = (Map<?, ?>) line;
      Object process = Objects.requireNonNull(op.get(keyword("process")));
      long index = (Long) Objects.requireNonNull(op.get(keyword("index")));
      String type = String.valueOf(op.get(keyword("type")));
      if (type.equals("invoke")) {
        assertThat(begun.put(process, index)).as("seed %d, process %s", SEED, process).isNull();
        assertThat(crashed).as("seed %d", SEED).doesNotContain(process);
      } else if (process instanceof Long) {
        outcomes.put(Objects.requireNonNull(begun.remove(process)), type);
      }
      if (type.equals("info")) {
        crashed.add(process);
      }
    }
    Map<Long, String> recorded = new HashMap<>();
    for (OperationRecord operation : Operations.ofClients(ofClients(entries))) {
      if (operation.completion() != null) {
        recorded.put(operation.invoke().index(), operation.outcome().word());
      }
    }
    assertThat(recorded).hasSizeGreaterThan(5_000);
    assertThat(outcomes).as("seed %d", SEED).isEqualTo(recorded);
  }

  /**
   * Knossos takes the value of what was done from its completion; Elle that of what failed, too.
   */
  @Test
  void aCompletionRepeatsTheArgumentsRatherThanTheResult() throws IOException {
    List<Entry> entries =
        Reading.entries(
            """
            {:process 0 :type :invoke :f :write :value 1}
            {:process 0 :type :ok :f :write}
            {:process 0 :type :invoke :f :txn :value [[:w 1 2]]}
            {:process 0 :type :fail :f :txn}
            {:process 0 :type :invoke :f :txn :value [[:r 1 nil]]}
            {:process 0 :type :ok :f :txn}
            """);
    for (HistoryFormat format : List.of(HistoryFormat.EDN, HistoryFormat.ELLE_JSON)) {
      byte[] bytes = Reading.written(entries, format, false);
      assertThat(Reading.lines(bytes, format)).isEqualTo(entries);
      String others = new String(bytes, StandardCharsets.UTF_8).replace("assay/silent", "x");
      assertThat(Reading.lines(others.getBytes(StandardCharsets.UTF_8), format))
          .extracting(Entry::value)
          .containsExactly(
              1L,
              1L,
              List.of(List.of("w", 1L, 2L)),
              List.of(List.of("w", 1L, 2L)),
              List.of(List.of("r", 1L, Nil.NIL)),
              null);
    }
  }

  private static List<Entry> ofClients(List<Entry> entries) {
    return entries.stream().filter(entry -> entry.actor() instanceof Actor.Client).toList();
  }

  private static Edn.Keyword keyword(String name) {
    return new Edn.Keyword("", name);
  }

  @Test
  void logsAreOnlyRead() {
    assertThatThrownBy(() -> Reading.written(List.of(), HistoryFormat.JEPSEN_LOG, false))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(HistorySinks.names()).containsExactly("jsonl", "edn", "elle-json", "binary");
    assertThat(HistoryFormat.ofName("h.edn.gz")).contains(HistoryFormat.EDN);
    assertThat(HistoryFormat.ofName("edn")).isEmpty();
  }
}
