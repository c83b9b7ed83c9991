package dev.assay.checker.run;

import static dev.assay.checker.verdict.Words.list;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Describes a stretch: a heading, and then one step for each fault, heal and election. */
final class StretchSteps {
  private static final Pattern AMOUNT = Pattern.compile("(writes|messages|time|tail):(\\d{1,15})");
  private static final String ELECTION_CUE = "leader";
  private static final String CUT_SHORT = "cut short";
  private static final int MOST_STEPS = 30;

  /** A step that follows an election this soon also states its delay. */
  private static final long SOON_NANOS = 100_000_000;

  private final List<Circumstance> lines = new ArrayList<>();

  /** The actions during which no fault began or ended. Each is one step, at its start. */
  private final Set<RecordedFault> uninterrupted = new HashSet<>();

  private String leader = "";

  /** The invocation that begins or heals a fault, or an election, which has no fault. */
  private record Step(long nanos, Entry line, @Nullable RecordedFault fault, boolean begins) {
    List<String> cues() {
      return Events.texts(Events.fields(line), begins ? FaultFields.AWAIT : FaultFields.UNTIL);
    }
  }

  private StretchSteps() {}

  /** Leaves out the steps after {@code lastLine}, which cannot have caused the violation. */
  static List<Circumstance> of(RecordedStretch stretch, List<Entry> history, long lastLine) {
    StretchSteps text = new StretchSteps();
    List<Step> steps = new ArrayList<>();
    for (RecordedFault fault : stretch.faults()) {
      steps.add(new Step(fault.begunNanos(), fault.asked, fault, true));
      if (fault.ending != null && !(fault.isAction() && fault.isNothing())) {
        steps.add(new Step(fault.ending.time(), fault.ending, fault, false));
      }
    }
    for (Entry seen : Events.of(history, Events.LEADER).toList()) {
      if (seen.index() < stretch.first().index()) {
        text.leader = seen.actor().toString();
      } else if (seen.index() < stretch.nextLine()) {
        steps.add(new Step(seen.time(), seen, null, false));
      }
    }
    steps.sort(Comparator.comparingLong(Step::nanos).thenComparingLong(it -> it.line.index()));
    text.lines.add(new Circumstance.Stretch(stretch.number(), List.of()));
    text.findUninterrupted(steps);
    text.write(steps, cues(steps, cutShortNanos(history)), lastLine);
    return text.lines;
  }

  /**
   * The cues that precede each step. Those up to the wait for an election precede that election.
   */
  private static List<List<String>> cues(List<Step> steps, long cutShortNanos) {
    List<List<String>> all = new ArrayList<>();
    int afterFault = 0;
    for (Step step : steps) {
      List<String> cues = step.cues();
      if (step.fault != null && step.line.time() >= cutShortNanos) {
        all.add(all.contains(List.of(CUT_SHORT)) ? List.of() : List.of(CUT_SHORT));
        continue;
      }
      if (step.fault != null && afterFault < all.size()) {
        int early = cues.contains(ELECTION_CUE) ? cues.indexOf(ELECTION_CUE) + 1 : cues.size();
        all.set(afterFault, cues.subList(0, early));
        cues = cues.subList(early, cues.size());
      }
      all.add(cues);
      afterFault = step.fault == null ? afterFault : all.size();
    }
    return all;
  }

  /** From this time on, faults were healed without waiting for their cues. */
  private static long cutShortNanos(List<Entry> history) {
    return Events.of(history, Events.PACE)
        .mapToLong(pace ->
            pace.time()
                - (Events.fields(pace).get("cutShortMillis") instanceof Long millis
                    ? millis * 1_000_000
                    : 0))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private void findUninterrupted(List<Step> steps) {
    Set<RecordedFault> running = new HashSet<>();
    for (Step step : steps) {
      RecordedFault fault = step.fault;
      if (fault == null || hadNoEffect(fault)) {
        continue;
      }
      if (!fault.isAction()) {
        running.clear();
      } else if (step.begins) {
        running.add(fault);
      } else if (running.remove(fault)) {
        uninterrupted.add(fault);
      }
    }
  }

  private static boolean hadNoEffect(RecordedFault fault) {
    return fault.isNothing() || (fault.nodes.isEmpty() && fault.proven == null);
  }

  private boolean isShown(Step step) {
    RecordedFault fault = step.fault;
    return fault == null
        || (!hadNoEffect(fault) && (step.begins || !uninterrupted.contains(fault)));
  }

  /** The waits of a step that is not shown count for the next one. */
  private void write(List<Step> steps, List<List<String>> cues, long lastLine) {
    List<String> waits = new ArrayList<>();
    Step previous = null;
    String said = "";
    for (int at = 0; at < steps.size(); at++) {
      Step step = steps.get(at);
      waits.addAll(cues.get(at));
      if (step.line.index() > lastLine) {
        break;
      }
      boolean repeats = step.fault != null && step.fault.isAction() && happened(step).equals(said);
      if (!isShown(step) || repeats) {
        continue;
      }
      addWaits(waits);
      if (lines.size() > MOST_STEPS) {
        add(step, -1, "see history.jsonl for this step and the later ones");
        return;
      }
      long delay =
          previous != null && previous.fault == null ? step.nanos - previous.nanos : SOON_NANOS;
      said = happened(step);
      add(step, delay < SOON_NANOS ? Math.ceilDiv(delay, 1_000_000) : -1, said);
      previous = step;
    }
    addWaits(waits);
  }

  private void add(Step step, long delayMillis, String what) {
    lines.add(new Circumstance.Step(lines.size(), step.nanos, delayMillis, what, List.of()));
  }

  /** Gives the waits to the latest step, or to the heading. */
  private void addWaits(List<String> waits) {
    List<String> done = done(waits);
    lines.add(
        switch (lines.removeLast()) {
          case Circumstance.Step(int number, long nanos, long delay, String what, _) ->
              new Circumstance.Step(number, nanos, delay, what, done);
          case Circumstance.Stretch(long number, _) -> new Circumstance.Stretch(number, done);
          case Circumstance other -> other;
        });
    waits.clear();
  }

  /**
   * What Assay did for some cues. Shrinking moves the cues of the steps that it removes to the next
   * one, so like cues often follow one another: their numbers are added up.
   */
  private List<String> done(List<String> cues) {
    List<String> merged = new ArrayList<>();
    for (String cue : cues.stream().filter(each -> !cue(each).isEmpty()).toList()) {
      Matcher next = AMOUNT.matcher(cue);
      Matcher last = AMOUNT.matcher(merged.isEmpty() ? "" : merged.getLast());
      if (next.matches() && last.matches() && next.group(1).equals(last.group(1))) {
        long sum = Long.parseLong(last.group(2)) + Long.parseLong(next.group(2));
        merged.set(merged.size() - 1, next.group(1) + ":" + sum);
      } else if (merged.isEmpty() || !cue(merged.getLast()).equals(cue(cue))) {
        merged.add(cue);
      }
    }
    List<String> texts = new ArrayList<>();
    boolean waiting = false;
    for (String cue : merged) {
      String awaited = awaited(cue);
      texts.add(
          waiting && !awaited.isEmpty()
              ? texts.removeLast() + " and then for " + awaited
              : cue(cue));
      waiting = !awaited.isEmpty();
    }
    return texts;
  }

  private String happened(Step step) {
    RecordedFault fault = step.fault;
    if (fault == null) {
      leader = step.line.actor().toString();
      String epoch = Events.epoch(step.line);
      return leader + " was elected" + (epoch.isEmpty() ? "" : " in epoch " + epoch);
    }
    if (fault.nodes.isEmpty()) {
      String clients = fault.targets().isEmpty() ? "" : " of " + list(fault.targets());
      return "the fault " + fault.kind + clients + (step.begins ? " began" : " ended");
    }
    if (fault.isAction()) {
      boolean ends = !step.begins || uninterrupted.contains(fault);
      String outcome = !ends ? " began" : fault.isProven() ? " succeeded" : " failed";
      return "the action " + ActionNames.name(fault.kind) + " on " + nodes(fault) + outcome;
    }
    boolean proven = step.begins ? fault.proven != null : fault.isHealed();
    return (step.begins ? injected(fault) : healed(fault)) + (proven ? "" : " (not proven)");
  }

  private String injected(RecordedFault fault) {
    String nodes = (fault.nodes.equals(Set.of(leader)) ? "the leader " : "") + nodes(fault);
    if (fault.is(FaultKind::cutsPeers)) {
      boolean held = Boolean.TRUE.equals(Events.fields(fault.asked).get("hold"));
      return isolates(fault)
          ? nodes + was(fault) + "cut off"
          : "the messages " + links(fault) + (held ? " were held back" : " were blocked");
    }
    if (fault.is(FaultKind.POWER_LOSS::equals)) {
      return nodes + " lost power";
    }
    return switch (action(fault)) {
      case "kill" -> nodes + was(fault) + "killed";
      case "pause" -> nodes + was(fault) + "paused";
      case "stop" -> nodes + was(fault) + "stopped with SIGTERM";
      case "hold-thread" -> "one thread of " + nodes + " was held at a system call";
      case "reset" -> "the connections of " + nodes + " were reset";
      case "clock-jump", "clock-skew" -> "the wall clock of " + nodes + " was shifted";
      case "disk-slow" -> "the disk of " + nodes + " became slow";
      case "disk-error" -> "a disk call of " + nodes + " was made to fail";
      default -> "the fault " + fault.kind + " hit " + nodes;
    };
  }

  private static String healed(RecordedFault fault) {
    if (fault.is(FaultKind::cutsPeers)) {
      long late =
          fault.ended != null && Events.fields(fault.ended).get("delivered") instanceof Long count
              ? count
              : 0;
      // Another cut may still cover some of the links.
      String cut =
          "the cut " + (isolates(fault) ? "around " + nodes(fault) : links(fault)) + " was healed";
      return late == 0 ? cut : cut + ", which delivered " + count("" + late, "old message");
    }
    if (fault.is(kind -> kind.has(FaultKind.Trait.RESTARTS))) {
      return nodes(fault) + was(fault) + "restarted";
    }
    return action(fault).equals("pause")
        ? nodes(fault) + was(fault) + "resumed"
        : "the fault " + fault.kind + " of " + nodes(fault) + " was healed";
  }

  private static String action(RecordedFault fault) {
    return FaultKind.of(fault.kind).map(FaultKind::action).orElse("");
  }

  /** Whether the fault separates its nodes from all others, in both directions. */
  private static boolean isolates(RecordedFault fault) {
    return !Events.fields(fault.asked).containsKey("peers")
        && fault.links.stream()
            .allMatch(
                link -> fault.links.contains(link.reversed()) && !fault.nodes.containsAll(link));
  }

  private static String links(RecordedFault fault) {
    return list(
        fault.links.stream()
            .map(link ->
                fault.links.contains(link.reversed())
                    ? "between " + list(link.stream().sorted().toList())
                    : "from " + String.join(" to ", link))
            .distinct()
            .sorted()
            .toList());
  }

  /** Empty for a cue that only prepares others, or asks for nothing. */
  private String cue(String cue) {
    String number = cue.substring(cue.indexOf(':') + 1);
    if (number.equals("0") && AMOUNT.matcher(cue).matches()) {
      return "";
    }
    return switch (cue.split(":", 2)[0]) {
      case CUT_SHORT -> "ended the stretch early";
      case "tail" ->
          "tried " + count(number, "write") + " on " + (leader.isEmpty() ? "the leader" : leader);
      case "idle" -> "held the clients back";
      case "readonly" -> "allowed only reads";
      case "usual" -> "allowed all operations";
      case "burst" -> "started a burst of writes";
      case FaultFields.SWEEP -> "read all keys from the leader";
      case "compaction" -> "wrote until a node replaced a file";
      case "rename", "disk", "watch", "keys", "lag", "event", "hit", "patient" -> "";
      default -> "waited for " + (awaited(cue).isEmpty() ? cue : awaited(cue));
    };
  }

  /** What a cue waits for, or empty if it is no wait. A wait may have ended at its deadline. */
  private static String awaited(String cue) {
    String number = cue.substring(cue.indexOf(':') + 1);
    return switch (cue.split(":", 2)[0]) {
      case ELECTION_CUE -> "a leader";
      case "resent" -> "the leader to send its entries again";
      case "campaign" -> "the followers to campaign";
      case "messages" -> count(number, "message") + " between nodes";
      case "time" -> number + " % of the time that an election takes";
      case "writes" -> count(number, "acknowledged write");
      case "reads" -> "reads from the leader";
      case "check" -> "reads from all reachable nodes";
      case "settle" -> "the whole cluster to serve";
      case "acted" -> "the actions to end";
      case "changed" -> "the change of members";
      case "answers" -> "the open writes to complete";
      case "reconnect" -> "the cluster to serve again";
      default -> "";
    };
  }

  private static String nodes(RecordedFault fault) {
    return list(fault.nodes.stream().sorted().toList());
  }

  private static String was(RecordedFault fault) {
    return fault.nodes.size() == 1 ? " was " : " were ";
  }

  private static String count(String number, String thing) {
    return number + " " + thing + (number.equals("1") ? "" : "s");
  }
}
