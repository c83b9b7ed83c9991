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

/** Parses {@code hunts.txt}, whose first lines describe the format. Any mistake is an error. */
final class HuntParser {
  private static final Pattern REFERENCE = Pattern.compile("\\$([a-z-]+)");

  final Map<SeededBug, Hunt> hunts = new EnumMap<>(SeededBug.class);
  final Map<String, Twin> twins = new LinkedHashMap<>();
  final Set<String> zabOnly = new HashSet<>();
  final Map<String, String> equivalentOnPaxos = new HashMap<>();
  private final Map<String, String> macros = new HashMap<>();

  HuntParser(String text) {
    String joined = text.replaceAll("(?m)^(#.*)?\n", "").replace("\n    ", " ");
    for (String entry : joined.strip().split("\n(?! )", -1)) {
      try {
        add(REFERENCE.matcher(entry).replaceAll(name -> macro(name.group(1))).lines().toList());
      } catch (IllegalArgumentException | IndexOutOfBoundsException wrong) {
        throw new IllegalStateException("hunts.txt: " + wrong.getMessage() + ": " + entry, wrong);
      }
    }
  }

  static HuntParser bundled() {
    try (InputStream in = requireNonNull(HuntParser.class.getResourceAsStream("hunts.txt"))) {
      return new HuntParser(new String(in.readAllBytes(), UTF_8).replace("\r", ""));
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
      case "bug", "zab" -> declare(hunts, SeededBug.of(name), hunt(head, fields));
      case "twin", "quick" -> declare(twins, name, twin(head, fields));
      default -> require(false, "unknown entry " + head.getFirst());
    }
    require(fields.isEmpty(), "unknown fields " + fields.keySet());
  }

  private Hunt hunt(List<String> head, Map<String, String> fields) {
    String name = head.get(1);
    if (head.getFirst().equals("zab")) {
      zabOnly.add(name);
    }
    equivalentOnPaxos.compute(name, (_, _) -> fields.remove("equivalent-on-paxos"));
    HuntScenario scene = scenario(head.subList(4, head.size()), fields);
    int seeds = Integer.parseInt(head.get(2));
    if (head.get(3).equals("none")) {
      return Hunt.equivalent(SeededBug.of(name), seeds, scene, take(fields, "equivalent"));
    }
    require(head.get(3).matches("([a-z-]+:[a-z-]+(,|$))+"), "classes must be guarantee:anomaly");
    Set<String> classes = Set.of(head.get(3).replace(":", ": ").split(","));
    String real = fields.containsKey("real") ? take(fields, "real") : "";
    HuntScenario on = scenario(List.of((scene.workload() + " " + real).split(" ")), fields);
    return new Hunt(SeededBug.of(name), scene, classes, seeds, on.faults(), on.settings(), "");
  }

  private static Twin twin(List<String> head, Map<String, String> fields) {
    return new Twin(
        head.get(1),
        take(fields, "unusual"),
        take(fields, "origin"),
        take(fields, "promise"),
        scenario(head.subList(3, head.size()), fields),
        Integer.parseInt(head.get(2)),
        head.getFirst().equals("quick"));
  }

  private static HuntScenario scenario(List<String> words, Map<String, String> fields) {
    require(!words.isEmpty(), "the workload is missing");
    HuntScenario scene = HuntScenario.parse(String.join(" ", words));
    return fields.containsKey("drill") ? scene.drill(take(fields, "drill")) : scene;
  }

  private static String take(Map<String, String> from, String key) {
    return Arguments.found(from.remove(key), key + " is missing");
  }

  private static <K, V> void declare(Map<K, V> in, K key, V value) {
    require(in.put(key, value) == null, key + " is declared twice");
  }
}
