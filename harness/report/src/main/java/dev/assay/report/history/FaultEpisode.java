package dev.assay.report.history;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.FaultWindows;
import dev.assay.checker.run.RecordedFault;
import dev.assay.checker.verdict.Words;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * A recorded fault as the report shows it.
 *
 * @param id the id of the planned fault, or else the fault's position
 */
public record FaultEpisode(long id, RecordedFault recorded) {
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
    if (proven()) {
      return Standing.PROVEN;
    }
    return recorded.isApplied() ? Standing.APPLIED : Standing.ASKED;
  }

  /** Its name on the command line. */
  public String kind() {
    return recorded.asked().f();
  }

  /** The operation that began it. */
  public Operation begin() {
    return new Operation(recorded.asked(), recorded.begun());
  }

  /** The operation that healed it; null if the history ends first. */
  public @Nullable Operation end() {
    Entry ending = recorded.ending();
    return ending == null ? null : new Operation(ending, recorded.ended());
  }

  public String label() {
    return Words.fault(kind(), Events.fields(recorded.asked()));
  }

  /** The number of its stretch, or 0. */
  public long stretch() {
    return recorded.stretch();
  }

  public boolean proven() {
    return recorded.isProven();
  }

  public boolean healed() {
    return recorded.isHealed();
  }

  /** From the first call to the last proof: the whole time in which it may have had an effect. */
  public Interval asked(long runEnd) {
    Operation begin = begin();
    Operation end = end();
    Entry answer = begin.completion();
    if (answer != null && !proven() && FaultWindows.nothingDone(answer)) {
      return new Interval(begin.start(), begin.end(runEnd));
    }
    return new Interval(begin.start(), end == null ? runEnd : end.end(runEnd));
  }

  /** From the proof that it was in effect to the call that healed it. */
  public Interval confirmed(long runEnd) {
    Operation end = end();
    long from = begin().end(runEnd);
    return new Interval(from, Math.max(from, end == null ? runEnd : end.start()));
  }

  /** The probe's evidence of the fault, as a sentence; empty if there is none. */
  public String proof() {
    return said(recorded.begun());
  }

  /** The probe's evidence of the healing, as a sentence; empty if there is none. */
  public String healProof() {
    return said(recorded.ended());
  }

  /** The affected nodes, clients and links, as far as recorded: {@code n1, n2 ⇄ n3}. */
  public String targets() {
    return recorded.sides().orElseGet(this::listed);
  }

  private String listed() {
    List<String> parts = new ArrayList<>(nodes());
    parts.addAll(clients().stream().map(client -> "client " + client).toList());
    parts.addAll(links());
    if (parts.size() > SHOWN_LINKS) {
      int more = parts.size() - SHOWN_LINKS;
      parts = new ArrayList<>(parts.subList(0, SHOWN_LINKS));
      parts.add("and " + more + " more");
    }
    return String.join(", ", parts);
  }

  public List<String> nodes() {
    return recorded.nodes();
  }

  /** The clients that it was aimed at. */
  public List<Integer> clients() {
    return recorded.clients();
  }

  /** Whether its kind is aimed at clients, and not at nodes or links. */
  public boolean hitsClients() {
    return FaultKind.of(kind()).filter(FaultKind::hitsClient).isPresent();
  }

  private List<String> links() {
    SequencedSet<List<String>> pairs = new LinkedHashSet<>(recorded.links());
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
    return Wording.shortened(Objects.toString(field(completion, FaultFields.PROOF), error), 600);
  }

  /** A field of a line whose value is a map; null when there is none. */
  public static @Nullable Object field(@Nullable Entry entry, String name) {
    return entry != null && entry.value() instanceof Map<?, ?> map ? map.get(name) : null;
  }
}
