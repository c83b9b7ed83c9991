package dev.assay.testbed.bugs;

import static dev.assay.core.run.Arguments.require;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.assay.core.run.Arguments;
import dev.assay.server.bug.SeededBug;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses {@code targets.txt}, whose first lines describe the format. Any mistake is an error. */
final class TargetParser {
  private static final Pattern REFERENCE = Pattern.compile("\\$([a-z-]+)");

  /** The largest budget that counts as quick: most seeds expose such a bug. */
  private static final int FEW_SEEDS = 40;

  final Map<SeededBug, SearchTarget> bugs = new EnumMap<>(SeededBug.class);
  final Map<String, SearchTarget> controls = new LinkedHashMap<>();
  final Set<String> zabOnly = new HashSet<>();
  final Map<String, String> equivalentOnPaxos = new HashMap<>();
  private final Map<String, String> macros = new HashMap<>();

  TargetParser(String text) {
    String joined = text.replaceAll("(?m)^(#.*)?\n", "").replace("\n    ", " ");
    for (String entry : joined.strip().split("\n(?! )", -1)) {
      try {
        add(REFERENCE.matcher(entry).replaceAll(name -> macro(name.group(1))).lines().toList());
      } catch (IllegalArgumentException | IndexOutOfBoundsException wrong) {
        throw new IllegalStateException("targets.txt: " + wrong.getMessage() + ": " + entry, wrong);
      }
    }
  }

  static TargetParser bundled() {
    try (InputStream in = requireNonNull(TargetParser.class.getResourceAsStream("targets.txt"))) {
      return new TargetParser(new String(in.readAllBytes(), UTF_8).replace("\r", ""));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private String macro(String name) {
    return take(new HashMap<>(macros), name);
  }

  private void add(List<String> lines) {
    List<String> head = List.of(lines.getFirst().replace(", ", ",").split(" +"));
    Map<String, String> fields = new HashMap<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] field = line.strip().split(" ", 2);
      declare(fields, field[0], field[1]);
    }
    String name = head.get(1);
    switch (head.getFirst()) {
      case "let" -> declare(macros, name, String.join(" ", head.subList(2, head.size())));
      case "bug", "zab" -> declare(bugs, SeededBug.of(name), target(head, fields));
      case "control", "quick" -> declare(controls, name, control(head, fields));
      default -> require(false, "unknown entry " + head.getFirst());
    }
    require(fields.isEmpty(), "unknown fields " + fields.keySet());
  }

  private SearchTarget target(List<String> head, Map<String, String> fields) {
    String name = head.get(1);
    if (head.getFirst().equals("zab")) {
      zabOnly.add(name);
    }
    equivalentOnPaxos.compute(name, (_, _) -> fields.remove("equivalent-on-paxos"));
    BugScenario scenario = scenario(head.subList(4, head.size()), fields);
    int seeds = Integer.parseInt(head.get(2));
    boolean visible = !head.get(3).equals("none");
    require(
        !visible || head.get(3).matches("([a-z-]+:[a-z-]+(,|$))+"),
        "classes must be guarantee:anomaly");
    Set<String> classes = visible ? Set.of(head.get(3).replace(":", ": ").split(",")) : Set.of();
    String masked = visible ? "" : take(fields, "equivalent");
    String real = visible && fields.containsKey("real") ? take(fields, "real") : "";
    BugScenario on = BugScenario.parse(scenario.workload() + " " + real);
    SeededBug bug = SeededBug.of(name);
    var about = new SearchTarget.About(bug.change(), bug.origin(), bug.promise());
    boolean quick = visible && seeds <= FEW_SEEDS;
    return new SearchTarget(name, about, scenario, on, classes, seeds, quick, masked);
  }

  private static SearchTarget control(List<String> head, Map<String, String> fields) {
    var about =
        new SearchTarget.About(
            take(fields, "unusual"), take(fields, "origin"), take(fields, "promise"));
    BugScenario scenario = scenario(head.subList(3, head.size()), fields);
    BugScenario none = BugScenario.parse(scenario.workload());
    int seeds = Integer.parseInt(head.get(2));
    boolean quick = head.getFirst().equals("quick");
    return new SearchTarget(head.get(1), about, scenario, none, Set.of(), seeds, quick, "");
  }

  private static BugScenario scenario(List<String> words, Map<String, String> fields) {
    require(!words.isEmpty(), "the workload is missing");
    BugScenario scenario = BugScenario.parse(String.join(" ", words));
    return fields.containsKey("drill") ? scenario.schedule(take(fields, "drill")) : scenario;
  }

  private static String take(Map<String, String> from, String key) {
    return Arguments.found(from.remove(key), key + " is missing");
  }

  private static <K, V> void declare(Map<K, V> in, K key, V value) {
    require(in.put(key, value) == null, key + " is declared twice");
  }
}
