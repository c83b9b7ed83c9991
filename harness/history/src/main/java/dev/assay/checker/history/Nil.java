package dev.assay.checker.history;

/**
 * A history's {@code null} value, as opposed to no value: a completed read of {@code NIL} saw an
 * absent register, whereas a read that was only invoked has no value.
 */
public enum Nil {
  NIL;

  @Override
  public String toString() {
    return "nil";
  }
}
