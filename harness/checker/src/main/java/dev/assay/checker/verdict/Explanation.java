package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Finding}. Texts are {@link String#formatted} patterns, with operations rendered
 * by {@link Words#operation}. Annotated operations and entries become evidence; nulls are skipped.
 */
public final class Explanation {
  private final String sentence;
  private final List<String> sentences = new ArrayList<>();
  private final List<Entry> evidence = new ArrayList<>();
  private final List<KnownThen> known = new ArrayList<>();

  private Explanation(String sentence) {
    this.sentence = sentence;
  }

  /** Starts with the summary, without a final period. */
  public static Explanation of(String sentence, @Nullable Object... parts) {
    return new Explanation(text(sentence, parts));
  }

  private static String text(String text, @Nullable Object... parts) {
    String filled =
        text.formatted(
            Arrays.stream(parts)
                .map(part ->
                    part instanceof OperationRecord operation ? Words.operation(operation) : part)
                .toArray());
    for (Object part : parts) {
      if (part instanceof OperationRecord operation) {
        // Its times follow a comma, so they need a closing one if the sentence goes on.
        filled =
            filled.replace(Words.operation(operation) + " ", Words.operation(operation) + ", ");
      }
    }
    return filled;
  }

  /** Appends a sentence to the explanation, with a capital first letter. */
  public Explanation then(String next, @Nullable Object... parts) {
    String text = text(next, parts);
    sentences.add(
        text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1));
    return this;
  }

  /** Appends a sentence if the condition holds. */
  public Explanation thenIf(boolean so, String next, @Nullable Object... parts) {
    return so ? then(next, parts) : this;
  }

  /** Notes what is known after an operation. */
  public Explanation known(
      @Nullable OperationRecord operation, String what, @Nullable Object... parts) {
    Optional.ofNullable(KnownThen.after(operation, text(what, parts))).ifPresent(known::add);
    return showing(operation);
  }

  /** Notes what is known after an entry. */
  public Explanation known(Entry line, String what, @Nullable Object... parts) {
    known.add(KnownThen.after(line, text(what, parts)));
    return showing(line);
  }

  /** Notes why an operation's effect or result is impossible. */
  public Explanation broken(
      @Nullable OperationRecord operation, String why, @Nullable Object... parts) {
    Optional.ofNullable(KnownThen.breaks(operation, text(why, parts))).ifPresent(known::add);
    return showing(operation);
  }

  /** Notes why an entry is impossible. */
  public Explanation broken(Entry line, String why, @Nullable Object... parts) {
    known.add(KnownThen.breaks(line, text(why, parts)));
    return showing(line);
  }

  /** Adds evidence without an annotation. */
  public Explanation showing(@Nullable OperationRecord... operations) {
    evidence.addAll(Finding.lines(operations));
    return this;
  }

  public Explanation showing(Entry line) {
    evidence.add(line);
    return this;
  }

  public Finding finding() {
    return new Finding(sentence, sentences, evidence, known);
  }

  /** The result of a check that found only this violation. */
  public Guarantee invalid(String name, String anomaly) {
    return invalid(name, anomaly, "");
  }

  /** The same, with a reason that starts with {@code prefix}. */
  public Guarantee invalid(String name, String anomaly, String prefix) {
    String reason = Words.sentence(prefix + sentence);
    return Guarantee.invalid(name, anomaly, reason, sentences, finding().evidence()).knowing(known);
  }

  public record Violation(String anomaly, Finding finding) {}

  public Violation violation(String anomaly) {
    return new Violation(anomaly, finding());
  }
}
