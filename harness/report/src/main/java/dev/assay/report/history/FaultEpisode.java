package dev.assay.report.history;

import dev.assay.checker.exercise.FaultWindows;
import dev.assay.checker.fault.Parameters;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Words;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * One fault, from the nemesis operation that began it to the one that healed it.
 *
 * @param id the id of the planned fault
 * @param kind its name on the command line
 * @param end null if the history ends first
 */
public record FaultEpisode(long id, String kind, Operation begin, @Nullable Operation end) {
  private static final int SHOWN_LINKS = 8;

  /** How far a fault got, in ascending order. */
  public enum Standing {
    ASKED("asked, not applied"),
    APPLIED("attempted, not proven"),
    PROVEN("proven");

    private final String word;

    Standing(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  public Standing standing() {
    boolean bypassed = end != null && field(end.completion(), Events.BYPASS) != null;
    if (Boolean.TRUE.equals(field(begin.completion(), "proven")) && !bypassed) {
      return Standing.PROVEN;
    }
    return Boolean.TRUE.equals(field(begin.completion(), "applied"))
        ? Standing.APPLIED
        : Standing.ASKED;
  }

  public String label() {
    return Words.fault(kind, Events.fields(begin.invocation()));
  }

  /** The number of its stretch, or 0. */
  public long stretch() {
    return field(begin.invocation(), Parameters.STRETCH) instanceof Long number ? number : 0;
  }

  public boolean proven() {
    return standing() == Standing.PROVEN;
  }

  public boolean healed() {
    return end != null && Boolean.TRUE.equals(field(end.completion(), "proven"));
  }

  /** From the first call to the last proof: the whole time in which it may have had an effect. */
  public Interval asked(long runEnd) {
    Entry answer = begin.completion();
    if (answer != null && !proven() && FaultWindows.nothingDone(answer)) {
      return new Interval(begin.start(), begin.end(runEnd));
    }
    return new Interval(begin.start(), end == null ? runEnd : end.end(runEnd));
  }

  /** From the proof that it was in effect to the call that healed it. */
  public Interval confirmed(long runEnd) {
    long from = begin.end(runEnd);
    return new Interval(from, Math.max(from, end == null ? runEnd : end.start()));
  }

  /** The probe's evidence of the fault, as a sentence; empty if there is none. */
  public String proof() {
    return said(begin.completion());
  }

  /** The probe's evidence of the healing, as a sentence; empty if there is none. */
  public String healProof() {
    return end == null ? "" : said(end.completion());
  }

  /** The affected nodes and links, as far as recorded: {@code n1, n2 ⇄ n3}. */
  public String targets() {
    List<String> parts = new ArrayList<>(nodes());
    parts.addAll(links());
    if (parts.size() > SHOWN_LINKS) {
      int more = parts.size() - SHOWN_LINKS;
      parts = new ArrayList<>(parts.subList(0, SHOWN_LINKS));
      parts.add("and " + more + " more");
    }
    return String.join(", ", parts);
  }

  public List<String> nodes() {
    Entry answer = begin.completion();
    Entry source = answer == null || field(answer, "nodes") == null ? begin.invocation() : answer;
    return Events.texts(Events.fields(source), "nodes");
  }

  private List<String> links() {
    if (!(field(begin.completion(), "links") instanceof List<?> list)) {
      return List.of();
    }
    SequencedSet<List<String>> pairs = new LinkedHashSet<>();
    for (Object link : list) {
      if (link instanceof List<?> ends && ends.size() == 2) {
        pairs.add(ends.stream().map(String::valueOf).toList());
      }
    }
    List<String> words = new ArrayList<>();
    while (!pairs.isEmpty()) {
      List<String> pair = pairs.getFirst();
      words.add(String.join(pairs.contains(pair.reversed()) ? " ⇄ " : " → ", pair));
      pairs.remove(pair);
      pairs.remove(pair.reversed());
    }
    return words;
  }

  private static String said(@Nullable Entry completion) {
    String error = completion == null ? "" : Objects.toString(completion.error(), "");
    return Wording.shortened(Objects.toString(field(completion, "proof"), error), 600);
  }

  /** A field of a line whose value is a map; null when there is none. */
  public static @Nullable Object field(@Nullable Entry entry, String name) {
    return entry != null && entry.value() instanceof Map<?, ?> map ? map.get(name) : null;
  }
}
