package dev.assay.report.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes HTML. Text can never become markup: text and attribute values are always escaped, and
 * invisible characters are shown by their code.
 */
public final class Html {
  private final StringBuilder out = new StringBuilder();
  private final Deque<String> open = new ArrayDeque<>();
  private int startTagEnd = -1;

  /** Opens an element; {@code attributes} alternate names and values. */
  public Html open(String tag, String... attributes) {
    open.push(tag);
    return single(tag, attributes);
  }

  /** Adds attributes to the element that was just opened, before any of its content. */
  public Html with(String... attributes) {
    if (out.length() != startTagEnd) {
      throw new IllegalStateException("cannot add attributes after the content of " + open.peek());
    }
    out.setLength(startTagEnd - 1);
    for (int i = 0; i < attributes.length; i += 2) {
      String value = escaped(attributes[i + 1]);
      out.append(' ').append(attributes[i]).append("=\"").append(value).append('"');
    }
    startTagEnd = out.append('>').length();
    return this;
  }

  /** Closes the innermost open element. */
  public Html close() {
    out.append("</").append(open.pop()).append('>');
    return this;
  }

  /** Closes this number of elements. */
  public Html close(int elements) {
    for (int i = 0; i < elements; i++) {
      close();
    }
    return this;
  }

  public Html text(String text) {
    out.append(escaped(text));
    return this;
  }

  /** An element that contains only text. */
  public Html leaf(String tag, String text, String... attributes) {
    return open(tag, attributes).text(text).close();
  }

  /** A command as code, whose options are not broken at their hyphens. */
  public Html command(String command, String... attributes) {
    open("code", attributes);
    String between = "";
    for (String word : command.split(" ", -1)) {
      text(between);
      if (word.startsWith("--")) {
        leaf("span", word, "class", "option");
      } else {
        text(word);
      }
      between = " ";
    }
    return close();
  }

  /** The titled box with the command that repeats what a page reports; see {@code copy.js}. */
  public Html repeat(String title, String command) {
    open("div", "class", "repeat").leaf("span", title, "class", "repeat-title");
    return command(command, "tabindex", "0")
        .leaf("button", "Copy", "type", "button", "class", "copy waiting")
        .close();
  }

  /** A void element, such as a form field. */
  public Html single(String tag, String... attributes) {
    startTagEnd = out.append('<').append(tag).append('>').length();
    return with(attributes);
  }

  /** Text from the system under test, set as code and with its text direction isolated. */
  public Html value(String text) {
    return leaf("bdi", text, "class", "value");
  }

  /** A remark in small print. */
  public Html note(String text) {
    return leaf("p", text, "class", "note");
  }

  /** A table cell that is aligned as a number. */
  public Html number(String text) {
    return leaf("td", text, "class", "number");
  }

  /** A name and its value in a description list. */
  public Html fact(String name, String value) {
    return open("div").leaf("dt", name).leaf("dd", value).close();
  }

  public Html versions(Map<String, String> versions) {
    versions.forEach((name, value) -> fact("version of " + name, value));
    return this;
  }

  /** Links to the files beside the page, if there are any. */
  public void related(List<String> files) {
    if (!files.isEmpty()) {
      open("p", "class", "note").text("Related files: ");
      files.forEach(file -> leaf("a", file, "href", file).text(" "));
      close();
    }
  }

  /** A mark and a word in the colours of the CSS class {@code tone}. */
  public Html badge(String tone, String mark, String word) {
    open("span", "class", "badge " + tone);
    leaf("span", mark, "class", "mark", "aria-hidden", "true");
    return text(word).close();
  }

  /** Writes a table's head and opens its body. */
  public Html headings(String... headings) {
    open("thead").open("tr");
    for (String heading : headings) {
      leaf("th", heading, "scope", "col");
    }
    return close(2).open("tbody");
  }

  /**
   * Writes a page's top line, and opens the element for links to its sections.
   *
   * @param above the links to the pages that list this one, by their titles, from the top down
   */
  public Html masthead(String subject, Map<String, String> above) {
    open("header", "class", "masthead").open("div", "class", "masthead-line");
    leaf("span", "Assay", "class", "brand");
    above.forEach((title, link) -> leaf("a", title, "class", "above", "href", link));
    leaf("span", subject, "class", "subject").close();
    return open("nav", "aria-label", "Sections");
  }

  /** A drop-down list of "any" and the given words. */
  public Html choice(String name, String label, Stream<String> words) {
    open("label")
        .leaf("span", label)
        .open("select", "name", name)
        .leaf("option", "any", "value", "");
    words.forEach(word -> leaf("option", word, "value", word));
    return close(2);
  }

  public String finished() {
    if (!open.isEmpty()) {
      throw new IllegalStateException("still open: " + open);
    }
    return out.toString();
  }

  private static String escaped(String text) {
    return Wording.visible(text)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}
