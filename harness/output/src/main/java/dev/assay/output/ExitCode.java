package dev.assay.output;

import dev.assay.checker.verdict.Verdict;
import java.util.Collection;

/** The exit codes of every command. They are stable across releases. */
public final class ExitCode {
  public static final int VALID = 0;
  public static final int INVALID = 1;
  public static final int UNKNOWN = 2;
  public static final int USAGE = 64;
  public static final int NO_INPUT = 66;
  public static final int INTERNAL = 70;
  public static final int NO_OUTPUT = 73;
  public static final int ENVIRONMENT = 75;
  public static final int INTERRUPTED = 130;

  private ExitCode() {}

  public static int of(Verdict verdict) {
    return switch (verdict) {
      case VALID -> VALID;
      case INVALID -> INVALID;
      case UNKNOWN -> UNKNOWN;
    };
  }

  /** The most severe code, in this order: an error, invalid, unknown, valid. */
  public static int gravest(Collection<Integer> codes) {
    int most = codes.stream().mapToInt(code -> code).max().orElse(VALID);
    return most <= UNKNOWN && codes.contains(INVALID) ? INVALID : most;
  }
}
