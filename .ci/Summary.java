import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Prints the end of {@code .ci/run}: the skipped tests with their reasons, the time of each step
 * and module, and the slowest classes. It writes the time of every class to {@code
 * target/ci/times.tsv}. The argument is a time in seconds since 1970; Maven's reports from before
 * that time belong to another build.
 */
final class Summary {
  private static final String REPORT = ".*/target/(surefire|failsafe)-reports/TEST-[^/]*\\.xml";
  private static final int DEPTH = 6;
  private static final int SLOWEST = 10;

  /** A line of Maven's own summary, whose time is in seconds, in minutes or in hours. */
  private static final Pattern MODULE =
      Pattern.compile("(\\S+) \\.+ (?:SUCCESS|FAILURE) \\[ *(?:(\\d+):)?([\\d.]+) (s|min|h)]");

  private Summary() {}

  private record Timed(String name, double seconds) {}

  public static void main(String[] arguments)
      throws IOException, ParserConfigurationException, SAXException {
    List<String> skipped = new ArrayList<>();
    List<Timed> classes = new ArrayList<>();
    for (Path report : reports(FileTime.fromMillis(1_000 * Long.parseLong(arguments[0])))) {
      Element suite =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(report.toFile())
              .getDocumentElement();
      double seconds = Double.parseDouble(suite.getAttribute("time").replace(",", ""));
      classes.add(new Timed(suite.getAttribute("name"), seconds));
      NodeList all = suite.getElementsByTagName("skipped");
      for (int i = 0; i < all.getLength(); i++) {
        skipped.add(describe((Element) all.item(i)));
      }
    }
    System.out.println("Skipped tests: " + skipped.size());
    skipped.stream().sorted().forEach(System.out::println);
    print("Steps (format runs beside build and lint):", steps());
    print("Modules (up to three run at a time):", slowestFirst(modules()));
    print("The slowest classes:", slowestFirst(classes.stream()).limit(SLOWEST));
    Files.write(
        Path.of("target/ci/times.tsv"),
        slowestFirst(classes.stream()).map(each -> each.seconds + "\t" + each.name).toList());
  }

  private static List<Path> reports(FileTime since) throws IOException {
    try (Stream<Path> reports =
        Files.find(
            Path.of("."),
            DEPTH,
            (path, file) ->
                path.toString().matches(REPORT) && file.lastModifiedTime().compareTo(since) >= 0)) {
      return reports.toList();
    }
  }

  private static Stream<Timed> steps() throws IOException {
    return Files.readAllLines(Path.of("target/ci/steps")).stream()
        .map(line -> line.split(" ", 2))
        .map(words -> new Timed(words[0], Double.parseDouble(words[1])));
  }

  private static Stream<Timed> modules() throws IOException {
    // Each lane also passes through the modules of the others.
    Map<String, Double> longest = new TreeMap<>();
    try (var logs = Files.newDirectoryStream(Path.of("target/ci"), "lane-*.log")) {
      for (Path log : logs) {
        MODULE
            .matcher(Files.readString(log, StandardCharsets.ISO_8859_1))
            .results()
            .forEach(line -> longest.merge(line.group(1), seconds(line), Math::max));
      }
    }
    return longest.entrySet().stream().map(each -> new Timed(each.getKey(), each.getValue()));
  }

  private static double seconds(MatchResult line) {
    double large = line.group(2) == null ? 0 : Double.parseDouble(line.group(2));
    double small = 60 * large + Double.parseDouble(line.group(3));
    return line.group(4).equals("h") ? 60 * small : small;
  }

  private static Stream<Timed> slowestFirst(Stream<Timed> times) {
    return times.sorted(Comparator.comparingDouble(Timed::seconds).reversed());
  }

  private static void print(String title, Stream<Timed> times) {
    System.out.println(title);
    times.forEach(each -> System.out.printf("%6d s  %s%n", Math.round(each.seconds), each.name));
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
