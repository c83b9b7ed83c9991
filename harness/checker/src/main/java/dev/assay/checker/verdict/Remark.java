package dev.assay.checker.verdict;

/**
 * A part of an explanation that follows its conclusion. A report selects and arranges remarks by
 * their types and components, and never by their sentences.
 */
public sealed interface Remark permits Remark.Note, Remark.KnownIssue, Circumstance {
  String sentence();

  /** Any other sentence of a checker. */
  record Note(String sentence) implements Remark {}

  /** A known bug or limit of the system that can explain the violation. */
  record KnownIssue(String system, String cause) implements Remark {
    @Override
    public String sentence() {
      return "Known issue in " + system + ": " + cause;
    }
  }
}
