package dev.assay.engine;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How many bytes of data a run keeps, for all its nodes together. */
public record DataLimit(long bytes) {
  private static final DataLimit DEFAULT = new DataLimit(32 << 20);
  private static final String PROPERTY = "assay.keepData";
  private static final String VARIABLE = "ASSAY_KEEP_DATA";
  private static final Pattern SIZE = Pattern.compile("([0-9]{1,9})([kmg])b?");

  /** The limit that the system property or else the environment sets, or the default. */
  public static DataLimit configured() {
    String property = System.getProperty(PROPERTY, "");
    if (!property.isEmpty()) {
      return parse(PROPERTY, property);
    }
    String variable = System.getenv().getOrDefault(VARIABLE, "");
    return variable.isEmpty() ? DEFAULT : parse(VARIABLE, variable);
  }

  /** Throws {@link UsageException}, naming the {@code source}, if the text is no limit. */
  public static DataLimit parse(String source, String text) {
    if (text.equals("all") || text.equals("0")) {
      return new DataLimit(text.equals("0") ? 0 : Long.MAX_VALUE);
    }
    Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
    UsageException.refuse(
        !size.matches(),
        "%s must be all, 0 or a size such as 200m or 2g, not '%s'".formatted(source, text));
    return new DataLimit(
        Long.parseLong(size.group(1)) << (10 * (1 + "kmg".indexOf(size.group(2)))));
  }
}
