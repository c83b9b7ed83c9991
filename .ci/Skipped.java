import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Lists the skipped tests with their reasons. The arguments are the project's folder and a time in
 * seconds since 1970; Maven's reports from before that time belong to another build.
 */
final class Skipped {
  private static final String REPORT = ".*/target/(surefire|failsafe)-reports/TEST-[^/]*\\.xml";
  private static final int DEPTH = 6;

  private Skipped() {}

  public static void main(String[] arguments)
      throws IOException, ParserConfigurationException, SAXException {
    FileTime since = FileTime.fromMillis(1_000 * Long.parseLong(arguments[1]));
    List<String> lines = new ArrayList<>();
    try (Stream<Path> reports =
        Files.find(
            Path.of(arguments[0]),
            DEPTH,
            (path, file) ->
                path.toString().matches(REPORT) && file.lastModifiedTime().compareTo(since) >= 0)) {
      for (Path report : reports.toList()) {
        NodeList skipped =
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getElementsByTagName("skipped");
        for (int i = 0; i < skipped.getLength(); i++) {
          lines.add(describe((Element) skipped.item(i)));
        }
      }
    }
    System.out.println("Skipped tests: " + lines.size());
    lines.stream().sorted().forEach(System.out::println);
  }

  /** The reason of a failed assumption is the first line of its stack trace. */
  private static String describe(Element skipped) {
    Element test = (Element) skipped.getParentNode();
    String text = skipped.getAttribute("message") + "\n" + skipped.getTextContent();
    String reason = text.strip().lines().findFirst().orElse("no reason given");
    return "  %s.%s: %s"
        .formatted(
            test.getAttribute("classname").replaceFirst(".*\\.", ""),
            test.getAttribute("name"),
            reason.replaceFirst("^([\\w.]+Exception: )?(Assumption failed: )?", ""));
  }
}
