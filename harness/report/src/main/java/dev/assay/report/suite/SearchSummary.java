package dev.assay.report.suite;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.assay.checker.verdict.Verdict;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.text.Wording;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A search's trials and findings, as in {@code explore.json}. Components may be added, but never
 * renamed. {@code verdict} is valid, invalid or unknown; {@code notes} list what could not be
 * tried. {@code findings} has one entry for each probable cause.
 */
public record SearchSummary(
    String system,
    long seed,
    String command,
    String verdict,
    String reason,
    List<String> notes,
    List<Finding> findings,
    List<Point> points,
    int logTemplates,
    int roleSequences,
    List<Trial> trials,
    @Nullable Long medianOwnMillis,
    Reached reached,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean interrupted,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Failure> failures,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Undone> undone) {
  /**
   * An error in {@code trials} trials of the latest command. The other components describe the
   * first of them. It is {@code internal} unless the user's files or machine have caused it.
   */
  public record Failure(
      String error,
      boolean internal,
      int trials,
      String title,
      long seed,
      String stack,
      String again) {
    public Failure onceMore() {
      return new Failure(error, internal, trials + 1, title, seed, stack, again);
    }

    public String text() {
      String where = Wording.count(trials, "trial");
      return (internal ? "Assay itself failed in %s: %s" : "An error ended %s: %s")
          .formatted(where, error);
    }
  }

  /**
   * The trials of the latest command that were stopped before their verdicts. Nothing has checked
   * their {@code activity}.
   *
   * @param millis the sum of their times
   * @param endMillis the search's elapsed time when the last one was stopped
   * @param virtualTime whether any ran on virtual time
   */
  public record Stopped(
      int trials, long millis, long endMillis, boolean virtualTime, Activity activity) {
    public static final Stopped NONE = new Stopped(0, 0, 0, false, Activity.NONE);

    public Stopped plus(Stopped later) {
      return new Stopped(
          trials + later.trials,
          millis + later.millis,
          later.endMillis,
          virtualTime || later.virtualTime,
          activity.plus(later.activity));
    }

    /** What they did, as a clause. */
    public String text() {
      long faults = activity.provenFaults().values().stream().mapToLong(Long::longValue).sum();
      return "%s stopped without a verdict, after %s, %s, %s and %s%s"
          .formatted(
              Wording.count(trials, "trial") + (trials == 1 ? " was" : " were"),
              Wording.lasting(millis * 1_000_000),
              Wording.count(activity.acknowledged(), "acknowledged operation"),
              Wording.count(activity.elections(), "election"),
              Wording.count(faults, "proven fault"),
              trials == 1 ? "" : " in all");
    }

    /** What lets such trials finish, as a sentence. */
    public String advice() {
      return virtualTime
          ? "Raise --time-budget, or use real time with --cluster namespace."
          : "Raise --time-budget.";
    }
  }

  /** What has ended the latest command, and so what lets the search go on. */
  public enum End {
    /** The budget, or an interruption. */
    TIME,
    MAX_FINDINGS,
    /** Something that more time does not remove. */
    OBSTACLE
  }

  /** Work for which no time was left, with the command that does it. */
  public record Undone(String what, String command) {}

  /**
   * A violation, seen in {@code hits} trials. Its status is unknown for a missed deadline that did
   * not recur. {@code report} is its smallest run's page, relative to the search's folder. {@code
   * crash} and {@code lastCalls} describe a computed crash state, and are empty for a live trial.
   * {@code waiver} is why it is waived, or empty. {@code realTime} is null unless virtual time
   * found it. {@code source} is the generator whose trial found it, and {@code confirmedMillis} is
   * 0 until a replay has confirmed it. {@code steps} and {@code notes} are its {@link
   * FindingSteps}. {@code exit} has the last words and the stack of a node that crashed.
   */
  public record Finding(
      int number,
      String name,
      Status status,
      String reason,
      String foundBy,
      long foundMillis,
      int hits,
      String state,
      String schedule,
      String again,
      String report,
      List<String> crash,
      List<String> lastCalls,
      String waiver,
      Symptom symptom,
      List<Related> related,
      @Nullable OnRealTime realTime,
      String source,
      long confirmedMillis,
      List<String> steps,
      List<String> notes,
      String lead,
      List<String> exit) {
    /** The file of an earlier release has no notes, and no lines on an exit. */
    public Finding {
      notes = Objects.requireNonNullElse(notes, crash);
      lead = Objects.requireNonNullElse(lead, "");
      exit = Objects.requireNonNullElse(exit, List.of());
    }

    public String title() {
      return "finding " + number + ": " + name;
    }

    private Case asCase() {
      String why = waiver.isEmpty() ? reason : reason + " (waived: " + waiver + ")";
      List<Case.Related> others =
          related.stream()
              .map(each -> new Case.Related(each.why(), each.finding().asCase()))
              .toList();
      return new Case(title(), status, why, again, report).leading(others);
    }

    /** This finding, which lists these others. */
    public Finding leading(List<Related> others) {
      return new Finding(
          number,
          name,
          status,
          reason,
          foundBy,
          foundMillis,
          hits,
          state,
          schedule,
          again,
          report,
          crash,
          lastCalls,
          waiver,
          symptom,
          others,
          realTime,
          source,
          confirmedMillis,
          steps,
          notes,
          lead,
          exit);
    }
  }

  /**
   * What a finding's faults did on real time.
   *
   * @param result {@code appeared}, {@code not-appeared}, {@code inconclusive} or {@code not-tried}
   * @param text the same as a clause, with the reason
   * @param report the page of that run, if it was kept; else empty
   */
  public record OnRealTime(String result, String text, String report) {}

  /**
   * A finding that probably has the same cause as the one that lists it; {@code why} is a clause.
   */
  public record Related(String why, Finding finding) {}

  /**
   * A crash point; {@code event} is empty for the end of the phase. {@code tried} has each fault's
   * result there, "not run" if the point did not recur.
   */
  public record Point(
      String phase, String role, String event, String previous, Map<String, Status> tried) {
    public boolean hit() {
      return tried.values().stream().anyMatch(status -> status != Status.NOT_RUN);
    }
  }

  /**
   * One run. {@code proven} means that all its faults were proven or, if it has stretches, that
   * they caused an election. {@code coverage} counts the crash points, log templates and role
   * sequences known after it. {@code ownMillis} is Assay's own share of its time, if known.
   */
  public record Trial(
      String purpose,
      Status status,
      boolean proven,
      long endMillis,
      int coverage,
      @Nullable Long ownMillis) {
    public boolean passed() {
      return status == Status.VALID && proven;
    }
  }

  /**
   * What the trials have reached together, and what the search was free to try.
   *
   * @param allowedKinds the kinds of fault that it could inject
   * @param omittedKinds those that it gave up, because they stayed unproven
   * @param unavailableKinds the kinds that it could not inject, selected or not, each with the
   *     reason
   * @param happened how often each allowed maintenance action succeeded, a snapshot was installed,
   *     and the members changed
   * @param never those of these that did not happen
   * @param stopped the trials that are missing from all of this
   * @param reportsLeader whether the nodes report their leader
   * @param unreachedWorkloads those of the search that no trial with a verdict has run
   */
  public record Reached(
      Activity activity,
      List<String> allowedKinds,
      List<String> omittedKinds,
      Map<String, String> unavailableKinds,
      List<Source> sources,
      Map<String, Long> happened,
      List<String> never,
      Stopped stopped,
      @JsonSetter(nulls = Nulls.AS_EMPTY) boolean reportsLeader,
      End end,
      List<String> unreachedWorkloads,
      List<SituationRow> situations) {
    public static final Reached NONE =
        new Reached(Activity.NONE, List.of(), List.of(), Map.of(), List.of());

    public Reached {
      allowedKinds = List.copyOf(allowedKinds);
      omittedKinds = List.copyOf(omittedKinds);
      unavailableKinds = Collections.unmodifiableMap(new TreeMap<>(unavailableKinds));
      sources = List.copyOf(sources);
      stopped = Objects.requireNonNullElse(stopped, Stopped.NONE);
      end = Objects.requireNonNullElse(end, End.TIME);
      unreachedWorkloads = List.copyOf(Objects.requireNonNullElse(unreachedWorkloads, List.of()));
      situations = List.copyOf(Objects.requireNonNullElse(situations, List.of()));
      // Both are derived, so that the file of an earlier release has them too.
      happened = counts(activity, allowedKinds);
      never =
          happened.entrySet().stream()
              .filter(each -> each.getValue() == 0)
              .map(Map.Entry::getKey)
              .toList();
    }

    public Reached(
        Activity activity,
        List<String> allowedKinds,
        List<String> omittedKinds,
        Map<String, String> unavailableKinds,
        List<Source> sources) {
      this(
          activity,
          allowedKinds,
          omittedKinds,
          unavailableKinds,
          sources,
          Map.of(),
          List.of(),
          Stopped.NONE,
          false,
          End.TIME,
          List.of(),
          List.of());
    }

    public Reached with(Stopped others, boolean leaderIsReported) {
      return new Reached(
          activity,
          allowedKinds,
          omittedKinds,
          unavailableKinds,
          sources,
          happened,
          never,
          others,
          leaderIsReported,
          end,
          unreachedWorkloads,
          situations);
    }

    public Reached ended(End how, List<String> unreached, List<SituationRow> table) {
      return new Reached(
          activity,
          allowedKinds,
          omittedKinds,
          unavailableKinds,
          sources,
          happened,
          never,
          stopped,
          reportsLeader,
          how,
          unreached,
          table);
    }

    private static Map<String, Long> counts(Activity activity, List<String> allowed) {
      Map<String, Long> counts = new TreeMap<>();
      ActionNames.among(allowed)
          .forEach(kind -> counts.put(kind, activity.proven().getOrDefault(kind, 0L)));
      counts.put("snapshot-installation", activity.snapshotsInstalled());
      counts.put("membership-change", activity.membershipChanges());
      return Collections.unmodifiableMap(counts);
    }

    /** Why a search of a client library leaves something out. */
    public static final String TRUSTED = "the server is trusted (subject: client)";

    /** A key of {@code unavailableKinds}, if the system rules them out. */
    public static final String CRASH_POINTS = "crash points";

    /** The situations of each job. */
    public boolean trustsServer() {
      return unavailableKinds.containsValue(TRUSTED);
    }

    /** Whether crash points are ruled out. They need {@code kill}. */
    public boolean excludesCrashes() {
      return trustsServer()
          || (!allowedKinds.isEmpty() && !allowedKinds.contains(FaultKind.KILL.word()));
    }
  }

  /** A generator of trials: how many it ran, how long they took, and the findings it made first. */
  public record Source(String name, int trials, long millis, int findings) {
    /** A source's name for readers; {@code explore.json} keeps the released one. */
    public static String plain(String name) {
      return switch (name) {
        case "chains" -> "scripted faults";
        case "walks" -> "faults at messages and disk calls";
        default -> name;
      };
    }
  }

  public Verdict overall() {
    return Verdict.valueOf(verdict.toUpperCase(Locale.ROOT));
  }

  /** What was and was not reached, as short lines for a terminal. */
  public List<String> reachedLines() {
    return rows().lines();
  }

  /** The part of {@link #reachedLines} on the server's coverage assertions. */
  public List<String> assertionLines() {
    return rows().assertionLines();
  }

  ReachedRows rows() {
    return new ReachedRows(reached, points, !trials.isEmpty());
  }

  public long millis() {
    return Math.max(reached.stopped.endMillis, trials.isEmpty() ? 0 : trials.getLast().endMillis());
  }

  /** All findings, each followed by those that it lists as related. */
  public List<Finding> everyFinding() {
    return findings.stream()
        .flatMap(
            lead -> Stream.concat(Stream.of(lead), lead.related().stream().map(Related::finding)))
        .toList();
  }

  /** How a finding differs from the others with its name, to follow its title; else empty. */
  public String distinction(Finding finding) {
    List<Symptom> others =
        everyFinding().stream()
            .filter(each -> each.name().equals(finding.name()) && each.number() != finding.number())
            .map(Finding::symptom)
            .toList();
    return finding.symptom().distinction(others, finding.foundBy());
  }

  /** A case for the search itself, unless a finding decides its verdict. */
  private Stream<Case> ownCase() {
    Status status = overall() == Verdict.VALID ? Status.VALID : Status.UNKNOWN;
    return findings.stream().allMatch(each -> each.status() == Status.WAIVED)
        ? Stream.of(new Case("explore " + system, status, reason, command, ""))
        : Stream.empty();
  }

  /**
   * The cases of a shard. Related findings are listed too, since the merge groups those of all
   * shards.
   */
  public List<Case> cases() {
    return Stream.concat(ownCase(), everyFinding().stream().map(Finding::asCase)).toList();
  }

  /** The symptoms of the findings among {@link #cases}, by their names. */
  public Map<String, Symptom> symptoms() {
    Map<String, Symptom> symptoms = new TreeMap<>();
    everyFinding().forEach(each -> symptoms.put(each.title(), each.symptom()));
    return symptoms;
  }

  /** One case for each probable cause. */
  public CaseList list() {
    List<Case> cases = Stream.concat(ownCase(), findings.stream().map(Finding::asCase)).toList();
    Map<String, String> properties = Map.of("seed", Long.toString(seed));
    return new CaseList(
        "explore " + system,
        "explore." + system,
        overall(),
        reason,
        command,
        "",
        millis(),
        properties,
        cases);
  }
}
