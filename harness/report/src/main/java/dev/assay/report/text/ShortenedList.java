package dev.assay.report.text;

import java.util.List;

/**
 * The head and tail of a list too long to show, with {@code left} items omitted between them. An
 * explanation needs both: it starts with the operations and ends with the conclusion.
 */
public record ShortenedList<T>(List<T> first, int left, List<T> last) {
  /** Keeps at most {@code most} items. */
  public static <T> ShortenedList<T> of(List<T> all, int most) {
    if (all.size() <= most) {
      return new ShortenedList<>(all, 0, List.of());
    }
    int first = most / 2;
    int last = most - first;
    return new ShortenedList<>(
        all.subList(0, first), all.size() - most, all.subList(all.size() - last, all.size()));
  }
}
