package dev.assay.report.text;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.xml.transform.TransformerConfigurationException;
import javax.xml.transform.sax.SAXTransformerFactory;
import javax.xml.transform.sax.TransformerHandler;
import javax.xml.transform.stream.StreamResult;
import org.jspecify.annotations.Nullable;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.AttributesImpl;

/**
 * The only writer of {@code junit.xml}, for CI systems. It uses SAX because the JDK's stream writer
 * does not escape line breaks in attributes, so a counterexample's would be read as spaces.
 */
public final class JUnitFile {
  /** Attributes that are left out when they are empty. */
  private static final Set<String> OPTIONAL = Set.of("time", "timestamp", "type");

  private final String name;
  private final Map<String, String> properties = new LinkedHashMap<>();
  private final List<Case> cases = new ArrayList<>();

  /** Why a case did not pass. Unknown is an error, since a skipped test shows as green. */
  public enum Kind {
    FAILURE,
    ERROR,
    SKIPPED
  }

  /** An empty type or text is left out. */
  public record Problem(Kind kind, String type, String message, String text) {}

  /** A test case; {@code problem} is null if it passed. An empty time or output is left out. */
  public record Case(
      String className, String name, String seconds, @Nullable Problem problem, String output) {}

  public JUnitFile(String name) {
    this.name = name;
  }

  public static String seconds(double seconds) {
    return String.format(Locale.ROOT, "%.3f", seconds);
  }

  public void property(String key, String value) {
    properties.put(key, value);
  }

  public void add(Case one) {
    cases.add(one);
  }

  /** Writes the file. An empty time or ISO 8601 timestamp is left out. */
  public void write(Path file, String seconds, String timestamp) throws IOException {
    try (Writer text = Files.newBufferedWriter(file)) {
      TransformerHandler xml =
          ((SAXTransformerFactory) SAXTransformerFactory.newInstance()).newTransformerHandler();
      xml.setResult(new StreamResult(text));
      xml.startDocument();
      suite(xml, seconds, timestamp);
      xml.endDocument();
    } catch (SAXException | TransformerConfigurationException e) {
      throw new IOException("cannot write " + file, e);
    }
  }

  private void suite(ContentHandler xml, String seconds, String timestamp) throws SAXException {
    String[] attributes = {
      "name", name,
      "tests", Integer.toString(cases.size()),
      "failures", count(Kind.FAILURE),
      "errors", count(Kind.ERROR),
      "skipped", count(Kind.SKIPPED),
      "time", seconds,
      "timestamp", timestamp
    };
    open(xml, "testsuite", attributes);
    if (!properties.isEmpty()) {
      open(xml, "properties");
      for (Map.Entry<String, String> each : properties.entrySet()) {
        leaf(xml, "property", "", "name", each.getKey(), "value", each.getValue());
      }
      xml.endElement("", "", "properties");
    }
    for (Case one : cases) {
      testCase(xml, one);
    }
    xml.endElement("", "", "testsuite");
  }

  private String count(Kind kind) {
    return Long.toString(
        cases.stream()
            .filter(one -> one.problem() != null && one.problem().kind() == kind)
            .count());
  }

  private static void testCase(ContentHandler xml, Case one) throws SAXException {
    open(xml, "testcase", "classname", one.className(), "name", one.name(), "time", one.seconds());
    if (one.problem() instanceof Problem(Kind kind, String type, String message, String text)) {
      leaf(xml, kind.name().toLowerCase(Locale.ROOT), text, "type", type, "message", message);
    }
    if (!one.output().isEmpty()) {
      leaf(xml, "system-out", one.output());
    }
    xml.endElement("", "", "testcase");
  }

  /** Opens an element; {@code attributes} alternate names and values. */
  private static void open(ContentHandler xml, String tag, String... attributes)
      throws SAXException {
    AttributesImpl all = new AttributesImpl();
    for (int i = 0; i < attributes.length; i += 2) {
      if (!attributes[i + 1].isEmpty() || !OPTIONAL.contains(attributes[i])) {
        all.addAttribute("", "", attributes[i], "CDATA", Wording.visible(attributes[i + 1]));
      }
    }
    xml.startElement("", "", tag, all);
  }

  private static void leaf(ContentHandler xml, String tag, String text, String... attributes)
      throws SAXException {
    open(xml, tag, attributes);
    char[] characters = Wording.visible(text).toCharArray();
    xml.characters(characters, 0, characters.length);
    xml.endElement("", "", tag);
  }
}
