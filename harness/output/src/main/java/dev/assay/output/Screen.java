package dev.assay.output;

import dev.assay.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Whether a stream's lines can be overwritten, and coloured (not with {@code NO_COLOR}). */
public record Screen(boolean terminal, boolean colours) {
  public static final Screen OUT = of(1);
  public static final Screen ERR = of(2);

  private static final String PLAIN = "\033[0m";

  private static Screen of(int descriptor) {
    return of(leadsToTerminal(descriptor), System.getenv());
  }

  /** Applies the variables {@code TERM} and {@code NO_COLOR}. */
  static Screen of(boolean leadsToTerminal, Map<String, String> environment) {
    String kind = environment.getOrDefault("TERM", "dumb");
    boolean terminal = leadsToTerminal && !kind.isEmpty() && !kind.equals("dumb");
    return new Screen(terminal, terminal && environment.getOrDefault("NO_COLOR", "").isEmpty());
  }

  /** Asks the kernel, because Java's console does not distinguish stdout from stderr. */
  private static boolean leadsToTerminal(int descriptor) {
    try {
      String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
      return target.startsWith("/dev/pts/")
          || target.startsWith("/dev/tty")
          || target.equals("/dev/console");
    } catch (IOException | UnsupportedOperationException unknown) {
      return false;
    }
  }

  /** The word in the verdict's colour, if colours are on. */
  public String coloured(Verdict verdict, String word) {
    if (!colours) {
      return word;
    }
    String colour =
        switch (verdict) {
          case VALID -> "\033[32m";
          case INVALID -> "\033[1;31m";
          case UNKNOWN -> "\033[33m";
        };
    return colour + word + PLAIN;
  }
}
