package dev.assay.report.page;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.report.history.Operation;
import dev.assay.report.text.Wording;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Packs the clients' operations for the page: column by column, gzipped, in base64. {@code
 * js/operations.js} reads them. A column holds varints (seven bits per byte, low bits first),
 * transposed: all first bytes, then all second bytes, and so on, since high bits are similar and
 * low bits are not. The columns, in order:
 *
 * <ol>
 *   <li>row of the timeline
 *   <li>microseconds since the previous start
 *   <li>duration in microseconds
 *   <li>4 × index into {@code kinds} + outcome: 0 ok, 1 fail, 2 info, 3 never completed
 *   <li>how often the process was renumbered: its number is this × rows + row
 *   <li>the invocation's line, minus that of the previous invocation
 *   <li>key, argument, response and node, as four text columns
 * </ol>
 *
 * <p>A text is 0 for none, 2 × n + 1 for the number n, or 2 × (i + 1) for dictionary entry i.
 *
 * @param dictionary a JSON array of strings, gzipped, in base64
 * @param flagged the indexes, from 0, of the operations that are evidence of a violation
 */
public record OperationPack(
    String columns, String dictionary, int count, List<String> kinds, List<Integer> flagged) {
  private static final int TEXT_LENGTH = 100;
  private static final long LARGEST_NUMBER = 1L << 50;

  public static OperationPack of(PageModel model) {
    return new Packer(model).pack();
  }

  /** Holds the state shared between columns. */
  private static final class Packer {
    private final PageModel model;
    private final List<Operation> operations;
    private final long end;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Map<String, Integer> kinds = new LinkedHashMap<>();
    private final Map<String, Integer> dictionary = new LinkedHashMap<>();

    Packer(PageModel model) {
      this.model = model;
      this.operations = model.history().operations();
      this.end = model.history().end();
    }

    OperationPack pack() {
      int rows = model.rows();
      column(operation -> operation.process() % rows);
      differences(operation -> operation.start() / 1000);
      column(operation -> (operation.end(end) - operation.start()) / 1000);
      column(operation -> 4L * kind(operation) + outcome(operation));
      column(operation -> operation.process() / rows);
      differences(operation -> operation.invocation().index());
      column(operation -> text(operation.invocation().key()));
      column(operation -> text(operation.invocation().value()));
      column(operation -> entry(operation.answer(TEXT_LENGTH)));
      column(operation -> text(operation.node()));
      byte[] texts = Page.json(List.copyOf(dictionary.keySet())).getBytes(StandardCharsets.UTF_8);
      return new OperationPack(
          zipped(bytes.toByteArray()),
          zipped(texts),
          operations.size(),
          List.copyOf(kinds.keySet()),
          flagged());
    }

    private List<Integer> flagged() {
      return IntStream.range(0, model.flagged().isEmpty() ? 0 : operations.size())
          .filter(i -> model.flagged(operations.get(i)))
          .boxed()
          .toList();
    }

    private void column(ToLongFunction<Operation> number) {
      write(operations.stream().mapToLong(number).toArray());
    }

    /** Writes a column of deltas; a value below its predecessor is raised to it. */
    private void differences(ToLongFunction<Operation> number) {
      long[] steps = new long[operations.size()];
      long before = 0;
      for (int i = 0; i < steps.length; i++) {
        long now = Math.max(before, number.applyAsLong(operations.get(i)));
        steps[i] = now - before;
        before = now;
      }
      write(steps);
    }

    /** Overwrites the array: after each pass, the unfinished numbers move to the front. */
    private void write(long[] numbers) {
      int left = numbers.length;
      while (left > 0) {
        int longer = 0;
        for (int i = 0; i < left; i++) {
          long number = numbers[i];
          boolean more = number > 0x7f;
          bytes.write((int) (number & 0x7f) | (more ? 0x80 : 0));
          if (more) {
            numbers[longer++] = number >>> 7;
          }
        }
        left = longer;
      }
    }

    private int kind(Operation operation) {
      String kind = Wording.visible(Wording.shortened(operation.invocation().f(), TEXT_LENGTH));
      return kinds.computeIfAbsent(kind, unseen -> kinds.size());
    }

    private long text(@Nullable Object value) {
      if (value instanceof Long number && number >= 0 && number < LARGEST_NUMBER) {
        return 2 * number + 1;
      }
      return entry(Wording.value(value, TEXT_LENGTH));
    }

    private long entry(String text) {
      if (text.isEmpty()) {
        return 0;
      }
      if (text.length() < 15 && text.chars().allMatch(c -> c >= '0' && c <= '9')) {
        long number = Long.parseLong(text);
        if (Long.toString(number).equals(text)) {
          return 2 * number + 1;
        }
      }
      String shown = Wording.visible(text);
      return 2L * (dictionary.computeIfAbsent(shown, unseen -> dictionary.size()) + 1);
    }

    private static int outcome(Operation operation) {
      Entry completion = operation.completion();
      return switch (completion == null ? EntryType.INVOKE : completion.type()) {
        case OK -> 0;
        case FAIL -> 1;
        case INFO, EVENT -> 2;
        case INVOKE -> 3;
      };
    }
  }

  /** Compresses as much as possible, since a report is written once and opened often. */
  private static final class Densest extends GZIPOutputStream {
    Densest(OutputStream out) throws IOException {
      super(out);
      def.setLevel(Deflater.BEST_COMPRESSION);
    }
  }

  static String zipped(byte[] plain) {
    ByteArrayOutputStream zipped = new ByteArrayOutputStream(plain.length / 2 + 64);
    try (GZIPOutputStream gzip = new Densest(zipped)) {
      gzip.write(plain);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return Base64.getEncoder().encodeToString(zipped.toByteArray());
  }
}
