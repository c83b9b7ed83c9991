package dev.assay.tools.published;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.UsageException;
import dev.assay.engine.WrittenPlan;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.system.Descriptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A bug and its reproduction: an entry of {@code published.txt}, documented there. */
public final class PublishedBug {
  public static final List<PublishedBug> ALL = bundled();

  private static final int CLIENTS = 10;
  private static final int LIBRARY_CLIENTS = 4;
  private static final String ETCD = "etcd";

  /** Stands for the fixed release of a bug whose fix cannot be tested. */
  private static final String NO_RELEASE = "none";

  private final List<String> head;
  private final Map<String, String> fields = new HashMap<>();
  private final Map<String, String> settings = new TreeMap<>();

  private PublishedBug(List<String> lines) {
    head = List.of(lines.getFirst().split(" "));
    fields.putAll(
        Map.of("workload", "set", "nodes", "3", "rate", "50", "older", "", "library", ""));
    for (String option : head.subList(3, head.size())) {
      String[] pair = option.split("=", 2);
      (fields.containsKey(pair[0]) ? fields : settings).put(pair[0], pair[1]);
    }
    for (String line : lines.subList(1, lines.size())) {
      String[] field = line.strip().split(" ", 2);
      String text = field[1];
      switch (field[0]) {
        case "|" -> fields.merge("plan", text + "\n", String::concat);
        case "loses" -> sign("durable", "which was (acknowledged|seen), is missing", text);
        case "does-not-start" ->
            sign("recovers", "Not running: ", "Unable to load database on disk\\s+" + text);
        case "cause",
            "breaks",
            "or-breaks",
            "needs",
            "without",
            "reason",
            "printed",
            "never-printed",
            "reached" ->
            fields.put(field[0], text);
        default -> throw new IllegalStateException("published.txt: unknown field: " + line);
      }
    }
  }

  private void sign(String guarantee, String reason, String printed) {
    fields.putAll(Map.of("breaks", guarantee, "reason", reason, "printed", printed));
  }

  private static List<PublishedBug> bundled() {
    try (InputStream in = PublishedBug.class.getResourceAsStream("published.txt")) {
      String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      text = text.replaceAll("(?m)\r|^#.*\r?\n", "").replace("\n    ", " ");
      for (String macro : text.lines().filter(line -> line.startsWith("$")).toList()) {
        String[] pair = macro.split(" ", 2);
        text = text.replace(macro + "\n", "").replace(pair[0], pair[1]);
      }
      Stream<String> entries = Stream.of(text.strip().split("\n\n"));
      return entries.map(entry -> new PublishedBug(entry.lines().toList())).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Looks bugs up by key or number; all if empty. An unknown one is a {@link UsageException}. */
  public static List<PublishedBug> named(List<String> names) {
    return names.isEmpty() ? ALL : names.stream().map(PublishedBug::named).distinct().toList();
  }

  private static PublishedBug named(String name) {
    return ALL.stream()
        .filter(bug ->
            bug.name().equalsIgnoreCase(name) || bug.name().replaceFirst("\\w+-", "").equals(name))
        .findFirst()
        .orElseThrow(() ->
            UsageException.unknown("bug", name, ALL.stream().map(PublishedBug::name).toList()));
  }

  /** Whether it is a bug of etcd, whose releases the user must provide. */
  public boolean isOfEtcd() {
    return name().startsWith(ETCD + "-");
  }

  /** Whether it is a bug of a client library, which has a folder in {@code examples/recipes}. */
  public boolean isOfLibrary() {
    return !field("library").isEmpty();
  }

  /** Whether its plan is a whole schedule file, which runs on virtual time. */
  boolean hasScheduleFile() {
    return isOfEtcd() || isOfLibrary();
  }

  /** The folder of its library's example. */
  Path recipe() {
    return Path.of(System.getProperty("assay.home", ""), "examples", "recipes", field("library"));
  }

  boolean hasFix() {
    return !fixed().equals(NO_RELEASE);
  }

  /** The folder of a release, within that of all releases. */
  String folder(String release) {
    return isOfEtcd() ? ETCD + "-" + release : release;
  }

  /** Its key in its project's tracker. */
  public String name() {
    return head.get(0);
  }

  /** The affected release on which it is reproduced. */
  public String affected() {
    return head.get(1);
  }

  /** The first later release with the fix. */
  public String fixed() {
    return head.get(2);
  }

  /** A field or option of its entry, or "plan" for the fault schedule; empty if absent. */
  public String field(String name) {
    return fields.getOrDefault(name, "");
  }

  WrittenPlan schedule() {
    return WrittenPlan.parse(field("plan"));
  }

  /** The releases that its runs need. */
  List<String> releases() {
    return Stream.of(affected(), fixed(), field("older"))
        .filter(each -> !each.isEmpty() && !each.equals(NO_RELEASE))
        .map(this::folder)
        .toList();
  }

  /** The scripted run on one release; {@code jars} gives the folder of a release's files. */
  public ScriptedRun on(String release, long seed, Function<String, Path> jars) {
    if (hasScheduleFile()) {
      FaultSchedule schedule = FaultSchedule.parse(name(), field("plan"));
      RunSpec spec =
          onVirtualTime(release, seed, jars)
              .withWorkload(schedule.get("workload").orElseThrow())
              .withNodes(Integer.parseInt(schedule.get("nodes").orElseThrow()))
              .withConcurrency(Integer.parseInt(schedule.get("concurrency").orElseThrow()))
              .withRate(Double.parseDouble(schedule.get("rate").orElseThrow()));
      return schedule.on(spec, Descriptions.nodeGroups(spec));
    }
    Map<String, String> all = new TreeMap<>(settings);
    all.put("jars", jars.apply(release).toString());
    if (!field("older").isEmpty()) {
      all.put("older.jars", jars.apply(field("older")).toString());
    }
    WrittenPlan plan = schedule();
    RunSpec spec =
        RunRequest.DEFAULTS
            .withSystem("zookeeper")
            .withNodes(Integer.parseInt(field("nodes")))
            .withWorkload(field("workload"))
            .withFaults(plan.kinds())
            .withClients(CLIENTS, Integer.parseInt(field("rate")), plan.periodMillis());
    return new ScriptedRun(spec.withSeed(seed).withSettings(all), plan.stepwise());
  }

  private RunSpec onVirtualTime(String release, long seed, Function<String, Path> folders) {
    RunSpec spec = RunRequest.DEFAULTS.withCluster("virtual").withSeed(seed);
    if (isOfLibrary()) {
      return spec.withSystem(field("library"))
          .withOwn(RunSpec.Own.described(recipe().resolve("assay.yaml").toString()))
          .withNodes(1)
          .withConcurrency(LIBRARY_CLIENTS)
          .withSettings(Map.of("release", release));
    }
    String program = folders.apply(folder(release)).resolve(ETCD).toString();
    return spec.withSystem(ETCD).withSettings(Map.of("program", program));
  }

  /**
   * The affected release with default settings and no scripted faults. 3.5 runs in namespaces:
   * behind the proxy it commits nothing after an election, for an unknown reason.
   */
  RunSpec unscripted(long seed, Function<String, Path> jars) {
    if (hasScheduleFile()) {
      return onVirtualTime(affected(), seed, jars);
    }
    return RunRequest.DEFAULTS
        .withSystem("zookeeper")
        .withNodes(Integer.parseInt(field("nodes")))
        .withCluster(affected().startsWith("3.5.") ? "namespace" : "process")
        .withSeed(seed)
        .withSettings(Map.of("jars", jars.apply(affected()).toString()));
  }

  /** Whether a run has the bug's signature; {@code outputs} is all that each node printed. */
  boolean shownBy(List<Guarantee> judged, List<String> outputs) {
    List<String> reasons =
        judged.stream()
            .filter(each -> List.of(field("breaks"), field("or-breaks")).contains(each.name()))
            .filter(each -> each.verdict() == Verdict.INVALID)
            .map(Guarantee::reason)
            .toList();
    return found("reason", reasons)
        && found("printed", outputs)
        && (field("never-printed").isEmpty() || !found("never-printed", outputs));
  }

  /** Whether a part of one of the texts matches a field of the signature. */
  boolean found(String name, List<String> texts) {
    return texts.stream().anyMatch(Pattern.compile(field(name)).asPredicate());
  }
}
