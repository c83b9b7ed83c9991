package dev.assay.batch;

import dev.assay.batch.Circumstances.Sighting;
import dev.assay.checker.assertion.AssertionChecker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TextFile;
import dev.assay.engine.JsonText;
import dev.assay.engine.NoInputException;
import dev.assay.engine.RunResult;
import dev.assay.engine.Stopwatch;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Known violations. A run is waived only if each of its anomalies is. The file has one waiver per
 * line, as six fields separated by bars; blank lines and {@code #} comments are ignored:
 *
 * <pre>
 * # workload | system    | guarantee    | anomaly          | until      | reason
 * register   | zookeeper | linearizable | non-linearizable | 2027-03-31 | ZOOKEEPER-1675
 * </pre>
 *
 * <p>The anomaly may have {@linkplain WaivedAnomaly conditions}.
 */
public record Waivers(List<Waiver> live, List<Waiver> expired) {
  public static final Waivers NONE = new Waivers(List.of(), List.of());

  /** The class that stands for a node's exit, and for the deadlines that are missed after it. */
  public static final String NODE_EXITS = "survives: node-exits";

  private static final String SURVIVES = "survives";
  private static final String FORM =
      "expected: workload | system | guarantee | anomaly | yyyy-mm-dd | reason";
  private static final int FIELDS = 6;
  private static final int MOST = 1_000;
  private static final int MOST_BYTES = 1 << 20;

  /** Reads a file; throws {@link NoInputException} if it is unreadable or malformed. */
  public static Waivers read(Path file, List<String> workloads) {

    return NoInputException.unlessRead(
        file, () -> parse(TextFile.read(file, MOST_BYTES), workloads, today()));
  }

  /**
   * Parses a file's lines; {@code today} is in UTC. A malformed line throws {@link
   * IllegalArgumentException} with a message that starts with its number and names the fix.
   */
  public static Waivers parse(TextFile file, Collection<String> workloads, LocalDate today) {
    List<String> lines = file.plainLines();
    List<Waiver> live = new ArrayList<>();
    List<Waiver> expired = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String text = lines.get(i).strip();
      if (text.isEmpty() || text.startsWith("#")) {
        continue;
      }
      Waiver waiver = waiver(i + 1, text, workloads);
      (waiver.until().isBefore(today) ? expired : live).add(waiver);
      if (live.size() + expired.size() > MOST) {
        throw wrong(i + 1, "more than " + MOST + " waivers; delete the unused ones");
      }
    }
    return new Waivers(live, expired);
  }

  private static Waiver waiver(int line, String text, Collection<String> workloads) {
    String[] fields = text.split("\\|", FIELDS);
    if (fields.length < FIELDS) {
      throw wrong(
          line,
          "only %d of %d fields; %s".formatted(fields.length, FIELDS, FORM) + TextFile.hint(text));
    }
    for (int i = 0; i < FIELDS; i++) {
      fields[i] = fields[i].strip();
      if (fields[i].isEmpty()) {
        throw wrong(line, "field %d is empty; %s".formatted(i + 1, FORM));
      }
    }
    if (!fields[0].equals(Waiver.ANY) && !workloads.contains(fields[0])) {
      String known = String.join(", ", workloads);
      throw wrong(line, "unknown workload %s; use * or one of %s".formatted(fields[0], known));
    }
    if (fields[2].equals(Waiver.ANY)) {
      throw wrong(line, "name one guarantee, such as linearizable; * would waive every violation");
    }
    for (String kind : WaivedAnomaly.parse(fields[2], fields[3]).unknownKinds()) {
      throw wrong(line, "unknown kind of fault '%s'; see assay list faults".formatted(kind));
    }
    return new Waiver(
        line, fields[0], fields[1], fields[2], fields[3], date(line, fields[4]), fields[5]);
  }

  private static LocalDate date(int line, String text) {
    try {
      return LocalDate.parse(text);
    } catch (DateTimeParseException malformed) {
      throw wrong(
          line, "'%s' is not a date; write the waiver's last day like 2027-03-31".formatted(text));
    }
  }

  private static IllegalArgumentException wrong(int line, String what) {
    return new IllegalArgumentException("line " + line + ": " + what);
  }

  /**
   * For the class of a failed assertion, the line that waives it for three months. Empty for other
   * violations, whose anomalies are short words.
   */
  public static Optional<String> lineFor(String violation) {
    return Optional.of(ViolationClass.parse(violation))
        .filter(it -> it.guarantee().equals(AssertionChecker.NAME) && !it.anomaly().isEmpty())
        .map(it ->
            "* | * | %s | %s | %s | REASON"
                .formatted(it.guarantee(), it.anomaly(), today().plusMonths(3)));
  }

  /** The lines that would waive a run's failed assertions, as far as no waiver covers them. */
  public List<String> linesFor(RunSpec spec, Judgement judgement) {
    return RunFindings.violations(judgement).stream()
        .map(RunFindings::classOf)
        .filter(each -> find(spec.workload(), spec.system(), each, Circumstances.NONE).isEmpty())
        .flatMap(each -> lineFor(each).stream())
        .toList();
  }

  private static LocalDate today() {
    return LocalDate.ofInstant(new Stopwatch().began(), ZoneOffset.UTC);
  }

  /**
   * The live waivers that one class of violation needs; empty if it is not covered. Each exit needs
   * a waiver, so that one crash cannot hide another. Those of {@link #NODE_EXITS} together also
   * cover the deadlines that the run missed.
   */
  public List<Waiver> find(String workload, String system, String violation, Circumstances run) {
    List<Waiver> own = live.stream().filter(each -> each.appliesTo(workload, system)).toList();
    ViolationClass seen = ViolationClass.parse(violation);
    ViolationClass exited = ViolationClass.parse(NODE_EXITS);
    if (seen.guarantee().equals(SURVIVES) && !run.exits().isEmpty()) {
      return all(run.exits(), exit -> first(own, seen, exit).or(() -> first(own, exited, exit)));
    }
    Optional<Waiver> direct = first(own, seen, run.violation(seen.guarantee()));
    return direct.isEmpty() && seen.isMissedDeadline()
        ? all(run.exits(), exit -> first(own, exited, exit))
        : direct.stream().toList();
  }

  private static Optional<Waiver> first(List<Waiver> among, ViolationClass seen, Sighting how) {
    return among.stream().filter(each -> each.covers(seen, how)).findFirst();
  }

  private static List<Waiver> all(List<Sighting> exits, Function<Sighting, Optional<Waiver>> of) {
    List<Waiver> found = exits.stream().flatMap(exit -> of.apply(exit).stream()).toList();
    return found.size() == exits.size() ? found.stream().distinct().toList() : List.of();
  }

  /** A sentence for each expired waiver, which was read from {@code file}. */
  public List<String> expiredNotes(@Nullable Path file) {
    return expired.stream()
        .map(each ->
            "%s, line %d: this waiver (%s) expired on %s and no longer applies; its reason: %s"
                .formatted(file, each.line(), each.subject(), each.until(), each.reason()))
        .toList();
  }

  /**
   * Returns the waivers for a run's violations, and notes them in its {@code junit.xml}. Empty if
   * any violation is not covered.
   */
  public List<Waiver> applyTo(RunResult run) {
    List<Guarantee> broken = RunFindings.violations(run.judgement());
    if (live.isEmpty() || broken.isEmpty()) {
      return List.of();
    }
    Path file = run.files().history();
    List<Entry> history = NoInputException.unlessRead(file, () -> History.read(file).entries());
    List<String> classes =
        broken.stream().flatMap(each -> RunFindings.classesOf(each).stream()).toList();
    RunSpec spec = run.spec();
    List<Waiver> found =
        covering(spec.workload(), spec.system(), classes, Circumstances.of(broken, history));
    if (!found.isEmpty() && !run.healFailed()) {
      run.writeWaived(history, found.stream().map(Waiver::reason).toList());
    }
    return found;
  }

  /** The waivers for these classes of violation; empty if any is not covered. */
  public List<Waiver> covering(
      String workload, String system, List<String> violations, Circumstances run) {
    List<List<Waiver>> found =
        violations.stream().map(each -> find(workload, system, each, run)).toList();
    return found.contains(List.<Waiver>of())
        ? List.of()
        : found.stream().flatMap(List::stream).distinct().toList();
  }

  /**
   * A known violation, accepted up to and including the day {@code until}. Workload, system and
   * anomaly may be {@code *}.
   */
  public record Waiver(
      int line,
      String workload,
      String system,
      String guarantee,
      String anomaly,
      LocalDate until,
      String reason) {
    static final String ANY = "*";

    private boolean appliesTo(String ofWorkload, String ofSystem) {
      return fits(workload, ofWorkload) && fits(system, ofSystem);
    }

    private boolean covers(ViolationClass seen, Sighting how) {
      return guarantee.equals(seen.guarantee())
          && (anomaly.equals(seen.anomaly())
              || WaivedAnomaly.parse(guarantee, anomaly).covers(seen.anomaly(), how));
    }

    private static boolean fits(String pattern, String value) {
      return pattern.equals(ANY) || pattern.equals(value);
    }

    public Map<String, Object> json() {
      Map<String, Object> json = JsonText.fields(this);
      json.putAll(Map.of("line", (long) line, "until", until.toString()));
      return json;
    }

    /** What it waives: {@code register on zookeeper, linearizable: non-linearizable}. */
    public String subject() {
      return "%s on %s, %s: %s".formatted(workload, system, guarantee, anomaly);
    }
  }
}
