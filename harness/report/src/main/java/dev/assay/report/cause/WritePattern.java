package dev.assay.report.cause;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.history.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a write looks in messages and files: its key, and soon after that its value.
 *
 * @param exact false if only the key is visible, or another operation has the same key and value
 */
record WritePattern(Operation write, Pattern bytes, boolean exact) {
  /** The most bytes between the key and the value. */
  private static final int GAP = 24;

  /** An encoding that first shows any later after the acknowledgement is a coincidence. */
  private static final long LATEST_NANOS = 1_000_000_000;

  /** The last acknowledged write before the counterexample's end, or else the last one at all. */
  static Optional<Operation> suspect(List<Operation> evidence, List<String> reads) {
    List<Operation> writes =
        evidence.stream()
            .filter(
                each -> !reads.contains(each.invocation().f()) && each.outcome() != EntryType.FAIL)
            .filter(each ->
                (each.invocation().key() != null || each.invocation().f().equals("add"))
                    && (value(each.invocation()).isPresent() || isDelete(each.invocation())))
            .toList();
    return Stream.concat(
            writes.reversed().stream()
                .filter(each -> each.outcome() == EntryType.OK && !each.equals(evidence.getLast())),
            writes.reversed().stream())
        .findFirst();
  }

  private static boolean isDelete(Entry asked) {
    return asked.f().equals("delete") && asked.value() == null;
  }

  /** Of a compare-and-set, the new value. */
  private static Optional<Long> value(Entry asked) {
    Object value =
        asked.value() instanceof List<?> list && !list.isEmpty() ? list.getLast() : asked.value();
    return value instanceof Long number ? Optional.of(number) : Optional.empty();
  }

  /** The first encoding in the events; empty if they begin after the write, or lack its key. */
  static Optional<WritePattern> of(Operation write, List<Operation> all, List<TracedEvent> events) {
    if (events.isEmpty() || events.getFirst().time() > write.start()) {
      return Optional.empty();
    }
    Entry asked = write.invocation();
    String key = key(asked) + "(?!\\d)";
    WritePattern ofKey = new WritePattern(write, Pattern.compile(key), false);
    if (isDelete(asked)) {
      return Optional.of(ofKey).filter(it -> events.stream().anyMatch(it::isIn));
    }
    long value = value(asked).orElseThrow();
    List<Entry> others =
        all.stream()
            .map(Operation::invocation)
            .filter(each -> !each.equals(asked) && Objects.equals(each.key(), asked.key()))
            .toList();
    boolean unique = others.stream().noneMatch(each -> value(each).equals(Optional.of(value)));
    long latest = write.outcome() == EntryType.OK ? write.end(0) + LATEST_NANOS : Long.MAX_VALUE;
    List<TracedEvent> timely = events.stream().filter(each -> each.time() <= latest).toList();
    return Stream.concat(
            encodings(asked, value, others).stream()
                .map(each ->
                    new WritePattern(write, Pattern.compile(key + each, Pattern.DOTALL), unique))
                .filter(each -> timely.stream().anyMatch(each::isIn)),
            Stream.of(ofKey))
        .filter(each -> events.stream().anyMatch(each::isIn))
        .findFirst();
  }

  /** The one set has no key in the history, but a name or a znode at the server. */
  private static String key(Entry asked) {
    String key = asked.key();
    return key == null
        ? "(?:set|/s\\d+)"
        : Pattern.quote(
            new String(key.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
  }

  /** In decimal, and as eight bytes in either order. */
  private static List<String> encodings(Entry asked, long value, List<Entry> others) {
    String gap = "\\D{1," + GAP + "}";
    // A compare-and-set names its expected value first.
    StringBuilder decimal = new StringBuilder(value + "(?!\\d)");
    for (Entry other : others) {
      if (other.value() instanceof List<?> pair
          && pair.size() == 2
          && Objects.equals(pair.getFirst(), value)) {
        decimal.append("(?!\\D{1,3}").append(Pattern.quote("" + pair.getLast())).append("(?!\\d))");
      }
    }
    String expected =
        asked.value() instanceof List<?> pair
            ? "(?:" + gap + Pattern.quote("" + pair.getFirst()) + ")?"
            : "";
    List<String> little = new ArrayList<>();
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      little.add("\\x%02x".formatted(value >>> shift & 0xff));
    }
    String any = ".{0," + 2 * GAP + "}?";
    return value == 0
        ? List.of(expected + gap + decimal)
        : List.of(
            expected + gap + decimal,
            any + String.join("", little),
            any + String.join("", little.reversed()));
  }

  boolean isIn(TracedEvent event) {
    boolean hasData =
        switch (event.kind()) {
          case MESSAGE, WRITE, LOST -> event.time() >= write.start();
          default -> false;
        };
    return hasData
        && (bytes.matcher(event.bytes()).find()
            || Payload.inflated(event.bytes())
                .filter(plain -> bytes.matcher(plain).find())
                .isPresent());
  }

  /** Where it begins in the bytes of an event that has it; 0 if they are compressed. */
  int position(TracedEvent event) {
    Matcher found = bytes.matcher(event.bytes());
    return found.find() ? found.start() : 0;
  }
}
