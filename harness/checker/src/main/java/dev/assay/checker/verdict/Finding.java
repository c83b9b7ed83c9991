package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One violation with its explanation.
 *
 * @param sentence a summary, without a final period
 * @param story the explanation, one sentence per element
 * @param evidence the history entries that show it, in order and without duplicates
 * @param known annotations on entries of the evidence
 */
public record Finding(
    String sentence, List<String> story, List<Entry> evidence, List<KnownThen> known) {
  public Finding {
    story = List.copyOf(story);
    known = List.copyOf(known);
    TreeMap<Long, Entry> ordered = new TreeMap<>();
    evidence.forEach(entry -> ordered.put(entry.index(), entry));
    evidence = List.copyOf(ordered.values());
  }

  public Finding(String sentence, List<String> story, List<Entry> evidence) {
    this(sentence, story, evidence, List.of());
  }

  /** A copy with these annotations; nulls are skipped. */
  public Finding knowing(@Nullable KnownThen... steps) {
    List<KnownThen> all = Arrays.stream(steps).filter(Objects::nonNull).toList();
    return new Finding(sentence, story, evidence, all);
  }

  /** The history entries of these operations; nulls are skipped. */
  public static List<Entry> lines(@Nullable OperationRecord... operations) {
    List<Entry> lines = new ArrayList<>();
    for (OperationRecord operation : operations) {
      if (operation != null) {
        lines.add(operation.invoke());
        Optional.ofNullable(operation.completion()).ifPresent(lines::add);
      }
    }
    return lines;
  }
}
