package dev.assay.cluster.ssh;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.TextFile;
import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An element of {@code --hosts}: a destination for {@code ssh}, and the IPv4 address at which the
 * other hosts reach it. An empty address means the address that {@code ssh} connects to.
 */
public record Host(String name, String address) {
  private static final Pattern FORM =
      Pattern.compile("(\\w[\\w.@:/-]*)(?:=((?:\\d{1,3}\\.){3}\\d{1,3}))?");

  /** Parses {@code NAME} or {@code NAME=ADDRESS}; throws {@code IllegalArgumentException}. */
  public static Host parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "--hosts takes [USER@]HOST or [USER@]HOST=IPV4-ADDRESS, not '"
              + text
              + "'"
              + TextFile.hint(text));
    }
    String address = parts.group(2);
    return new Host(
        parts.group(1), address == null ? "" : InetAddress.ofLiteral(address).getHostAddress());
  }

  EnvironmentException problem(String what) {
    return new EnvironmentException("host " + name + ": " + what);
  }
}
