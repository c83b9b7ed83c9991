package dev.assay.report.text;

/** Makes texts from files and systems safe to print on a terminal. */
public final class TerminalText {
  private TerminalText() {}

  /** The text on one line, with controls, direction marks and lone surrogates escaped. */
  public static String line(String text) {
    int plain = 0;
    while (plain < text.length() && text.charAt(plain) >= ' ' && text.charAt(plain) <= '~') {
      plain++;
    }
    if (plain == text.length()) {
      return text.stripTrailing();
    }
    return Wording.visible(text.stripTrailing().replaceAll("\\s*\\R\\s*", " ").replace('\t', ' '));
  }
}
