package dev.assay.core.plan;

import dev.assay.core.steer.CueWaits;
import dev.assay.core.steer.Mix;
import dev.assay.history.fault.FaultFields;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A condition of a {@link Stretch}: an event among the nodes, or a change in what the clients send.
 * Its text is the kind and, for some kinds, a number: {@code leader}, {@code writes:5}.
 */
public record Cue(Kind kind, int number) implements Condition {
  public static final String AWAIT = FaultFields.AWAIT;
  public static final String UNTIL = FaultFields.UNTIL;
  static final Spelling BEFORE_INJECTION = spelling(Place.BEFORE_INJECTION, AWAIT);
  static final Spelling BEFORE_HEAL = spelling(Place.BEFORE_HEAL, UNTIL);

  public static final Cue A_LEADER = new Cue(Kind.LEADER, 0);
  public static final Cue CAMPAIGN = new Cue(Kind.CAMPAIGN, 0);
  public static final Cue RESENT_WRITE = new Cue(Kind.RESENT, 0);
  public static final Cue LEADER_READ = new Cue(Kind.READS, 0);
  public static final Cue ALL_READ = new Cue(Kind.CHECK, 0);
  public static final Cue SETTLED = new Cue(Kind.SETTLE, 0);
  public static final Cue IDLE_CLIENTS = new Cue(Kind.IDLE, 0);
  public static final Cue ONLY_READS = new Cue(Kind.READONLY, 0);
  public static final Cue USUAL_MIX = new Cue(Kind.USUAL, 0);
  public static final Cue WRITE_BURST = new Cue(Kind.BURST, 0);
  public static final Cue SLOW_LINKS = new Cue(Kind.LAG, 0);
  public static final Cue SWEEP = new Cue(Kind.SWEEP, 0);
  public static final Cue RECONNECTED = new Cue(Kind.RECONNECT, 0);
  public static final Cue PATIENT = new Cue(Kind.PATIENT, 0);
  public static final Cue ANSWERS = new Cue(Kind.ANSWERS, 0);
  public static final Cue CHANGED = new Cue(Kind.CHANGED, 0);
  public static final Cue EVENT = new Cue(Kind.EVENT, 0);
  public static final Cue ONLY_AT_EVENT = new Cue(Kind.HIT, 0);
  public static final Cue ACTED = new Cue(Kind.ACTED, 0);

  /** The number of an event that does not come within a step. */
  public static final int NEVER = 9_999;

  /** The list of cues, from which the schedules' syntax, the help and the manual derive. */
  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  public enum Kind {
    LEADER(CueWaits::leader, "Wait for a leader that can reach a quorum"),
    CAMPAIGN(CueWaits::campaign, "Wait until the followers send to one another"),
    MESSAGES(CueWaits::messages, "Wait for N messages between nodes"),
    TIME(CueWaits::time, "Wait for N % of the election time"),
    WRITES(CueWaits::writes, "Wait for N acknowledged writes; send them if the mix has none"),
    RESENT(CueWaits::resent, "Wait for one write, until the leader has given up a connection"),
    TAIL(CueWaits::tail, "Send up to N writes to the latest leader, and await no answers"),
    READS(CueWaits::reads, "Read the latest keys from the leader"),
    CHECK(CueWaits::check, "Read the latest keys from all reachable nodes"),
    SETTLE(CueWaits::settle, "If no fault is active, wait for a write and for every node"),
    IDLE(CueWaits.mix(Mix.IDLE), "Clients send nothing"),
    READONLY(CueWaits.mix(Mix.READONLY), "Clients only read"),
    USUAL(CueWaits.mix(Mix.USUAL), "Clients send the workload's mix"),
    BURST(CueWaits::burst, "Clients only write, as fast as the unused rate allows; ends the lag"),
    KEYS(CueWaits::keys, "Use N new keys after each election, or with 0 a single hot key"),
    LAG(CueWaits::lag, "Delay all messages, so that a cut can catch them"),
    SWEEP(CueWaits::sweep, "Read the last 200 written keys from the leader; ends the lag"),
    WATCH(CueWaits::watch, "The following waits end at the Nth event from now; needs virtual time"),
    DISK(
        CueWaits::disk,
        "Like watch, but count only syncs, renames and deletes; needs virtual time"),
    RENAME(CueWaits::rename, "Like watch, but count only renames and deletes; needs virtual time"),
    EVENT(CueWaits::event, "Wait briefly for that event, and end the watch; needs virtual time"),
    HIT(
        CueWaits::hit,
        "Like event, but skip the next fault unless the event has come; needs virtual time"),
    COMPACTION(
        CueWaits::compaction,
        "Write up to N times, until a node renames or deletes a file; needs virtual time"),
    BALLAST(CueWaits::ballast, "Write N times as fast as possible, spread over many new keys"),
    QUIET(CueWaits::quiet, "Clients send nothing for N seconds"),
    ACTED(CueWaits::acted, "Wait until no maintenance action is running, for up to two elections"),
    RECONNECT(CueWaits::reconnect, "If a connection is dead, wait up to 3 minutes for service"),
    PATIENT(CueWaits::patient, "Leave the open writes their whole timeout, so clients can retry"),
    ANSWERS(CueWaits::answers, "Wait until those writes have completed, while clients only read"),
    CHANGED(CueWaits::changed, "Wait for the removal or the join of a member that is under way");

    private final CueWaits.Counted wait;
    private final boolean counted;
    private final String help;

    Kind(CueWaits.Plain wait, String help) {
      this((steering, _) -> wait.start(steering), false, help);
    }

    Kind(CueWaits.Counted wait, String help) {
      this(wait, true, help);
    }

    Kind(CueWaits.Counted wait, boolean counted, String help) {
      this.wait = wait;
      this.counted = counted;
      this.help = help;
    }

    /** Its text, with {@code number} if it takes one. */
    public String text(String number) {
      return name().toLowerCase(Locale.ROOT) + (counted ? ":" + number : "");
    }

    public String help() {
      return help;
    }
  }

  public static Cue writes(int acknowledged) {
    return new Cue(Kind.WRITES, acknowledged);
  }

  public static Cue unansweredWrites(int count) {
    return new Cue(Kind.TAIL, count);
  }

  public static Cue messages(int count) {
    return new Cue(Kind.MESSAGES, count);
  }

  public static Cue percentOfElection(int percent) {
    return new Cue(Kind.TIME, percent);
  }

  public static Cue keysPerLeader(int count) {
    return new Cue(Kind.KEYS, count);
  }

  public static Cue watch(int event) {
    return new Cue(Kind.WATCH, event);
  }

  public static Cue watchDisks(int event) {
    return new Cue(Kind.DISK, event);
  }

  public static Cue watchRenames(int event) {
    return new Cue(Kind.RENAME, event);
  }

  public static Cue compaction(int mostWrites) {
    return new Cue(Kind.COMPACTION, mostWrites);
  }

  public static Cue ballast(int writes) {
    return new Cue(Kind.BALLAST, writes);
  }

  public static Cue quiet(int seconds) {
    return new Cue(Kind.QUIET, seconds);
  }

  /** The time that a run must allow for it, beyond the usual deadline of a step. */
  public long extraNanos() {
    return number
        * switch (kind) {
          case QUIET -> CueWaits.SECOND;
          case BALLAST -> CueWaits.BALLAST_WRITE_NANOS;
          default -> 0;
        };
  }

  public boolean needsEvents() {
    return isOfWatch() || kind == Kind.COMPACTION;
  }

  boolean isOfWatch() {
    return countsEvents() || kind == Kind.EVENT || kind == Kind.HIT;
  }

  /** Whether it begins a watch, so that its number is that of an event. */
  public boolean countsEvents() {
    return kind == Kind.WATCH || kind == Kind.DISK || kind == Kind.RENAME;
  }

  public String text() {
    return kind.text(Integer.toString(number));
  }

  private static Spelling spelling(Place place, String name) {
    String form =
        Stream.of(Kind.values())
            .map(kind -> kind.text("\\d{1,4}"))
            .collect(Collectors.joining("|"));
    Pattern pattern = Pattern.compile(form);
    return new Spelling(
        place,
        name,
        form,
        true,
        List.of(),
        stored -> stored.texts(name).stream().map(text -> parse(text, pattern)).toList());
  }

  private static Condition parse(String text, Pattern form) {
    if (!form.matcher(text).matches()) {
      throw new IllegalArgumentException("unknown cue of a fault: " + text);
    }
    String[] parts = text.toUpperCase(Locale.ROOT).split(":", 2);
    return new Cue(Kind.valueOf(parts[0]), parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
  }

  @Override
  public void await(Scene scene, Runnable met) {
    scene.steering().await(() -> kind.wait.start(scene.steering(), number), met);
  }

  @Override
  public void write(Place place, Map<String, Object> stored) {
    stored.merge(
        place == Place.BEFORE_INJECTION ? AWAIT : UNTIL,
        List.of(text()),
        (earlier, own) ->
            Stream.concat(((List<?>) earlier).stream(), ((List<?>) own).stream()).toList());
  }
}
