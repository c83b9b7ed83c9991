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
import javax.xml.transform.TransformerConfigurationException;
import javax.xml.transform.sax.SAXTransformerFactory;
import javax.xml.transform.sax.TransformerHandler;
import javax.xml.transform.stream.StreamResult;
import org.jspecify.annotations.Nullable;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.AttributesImpl;

/**
 * The one writer of {@code junit.xml}, which CI systems read: a test suite and its cases. It uses
 * SAX because the JDK's stream writer does not escape line breaks in attributes, so that readers
 * would see blanks in a counterexample.
 */
public final class JUnitFile {
  private final String name;
  private final Map<String, String> properties = new LinkedHashMap<>();
  private final List<Case> cases = new ArrayList<>();

  /**
   * Why a case did not pass. An unknown result is an error, since a skipped test shows as green.
   */
  public enum Kind {
    FAILURE,
    ERROR,
    SKIPPED
  }

  /** An empty type or text is left out. */
  public record Problem(Kind kind, String type, String message, String text) {}

  /**
   * A test case. An empty time or output is left out.
   *
   * @param problem null if it passed
   */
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
      suite(seconds, timestamp).write(xml);
      xml.endDocument();
    } catch (SAXException | TransformerConfigurationException e) {
      throw new IOException("cannot write " + file, e);
    }
  }

  private Element suite(String seconds, String timestamp) {
    Element suite =
        new Element("testsuite")
            .with("name", name)
            .with("tests", Integer.toString(cases.size()))
            .with("failures", count(Kind.FAILURE))
            .with("errors", count(Kind.ERROR))
            .with("skipped", count(Kind.SKIPPED))
            .optional("time", seconds)
            .optional("timestamp", timestamp);
    if (!properties.isEmpty()) {
      Element all = suite.add("properties");
      properties.forEach(
          (key, value) -> all.add("property").with("name", key).with("value", value));
    }
    cases.forEach(one -> testCase(suite.add("testcase"), one));
    return suite;
  }

  private String count(Kind kind) {
    return Long.toString(
        cases.stream()
            .filter(one -> one.problem() != null && one.problem().kind() == kind)
            .count());
  }

  private static void testCase(Element element, Case one) {
    element
        .with("classname", one.className())
        .with("name", one.name())
        .optional("time", one.seconds());
    Problem problem = one.problem();
    if (problem != null) {
      Element why = element.add(problem.kind().name().toLowerCase(Locale.ROOT));
      why.optional("type", problem.type()).with("message", problem.message());
      why.text = problem.text();
    }
    if (!one.output().isEmpty()) {
      element.add("system-out").text = one.output();
    }
  }

  /** An XML element whose attributes keep their order, unlike those of a DOM element. */
  private static final class Element {
    private final String tag;
    private final AttributesImpl attributes = new AttributesImpl();
    private final List<Element> children = new ArrayList<>();
    private String text = "";

    Element(String tag) {
      this.tag = tag;
    }

    Element with(String name, String value) {
      attributes.addAttribute("", name, name, "CDATA", Wording.visible(value));
      return this;
    }

    Element optional(String name, String value) {
      return value.isEmpty() ? this : with(name, value);
    }

    /** Appends a child and returns it. */
    Element add(String childTag) {
      children.add(new Element(childTag));
      return children.getLast();
    }

    void write(ContentHandler xml) throws SAXException {
      xml.startElement("", tag, tag, attributes);
      if (!text.isEmpty()) {
        char[] characters = Wording.visible(text).toCharArray();
        xml.characters(characters, 0, characters.length);
      }
      for (Element child : children) {
        child.write(xml);
      }
      xml.endElement("", tag, tag);
    }
  }
}
