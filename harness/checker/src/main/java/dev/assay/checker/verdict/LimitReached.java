package dev.assay.checker.verdict;

/** A check exhausted its {@link Limits}; the message gives the limit and the progress made. */
public final class LimitReached extends RuntimeException {
  private static final long serialVersionUID = 1;

  public LimitReached(String message) {
    super(message);
  }

  /** The reason to give with the unknown verdict. */
  public String undecided() {
    return "Not decided: %s.".formatted(getMessage());
  }
}
